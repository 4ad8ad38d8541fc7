#include "messages/home/home_codec.hpp"

#include "messages/directory/directory_codec.hpp"
#include "messages/envelope/wire_codec.hpp"
#include "messages/home/object_messages.hpp"
#include "messages/home/film_streams_codec.hpp"

namespace hearth {

using namespace home;  // NOLINT(google-build-using-namespace): specialisations live here.

namespace {

/// Pointers count twice: what they point to may stand in another segment, behind a second pointer.
template <class WireStruct>
constexpr std::size_t struct_bytes() {
  constexpr auto size = capnp::_::structSize<WireStruct>();
  return sizeof(capnp::word) * (std::size_t{size.data} + 2 * std::size_t{size.pointers});
}

/// Of a text or data with its terminator, rounded up to words.
std::size_t blob_bytes(std::size_t size) {
  return (size / sizeof(capnp::word) + 1) * sizeof(capnp::word);
}

std::size_t details_bytes(const ItemDetails& details) {
  auto bytes = struct_bytes<wire::ItemDetails>() + 2 * sizeof(capnp::word);
  for (const auto* text : {&details.album_artist, &details.genre, &details.container,
                           &details.audio_codec, &details.video_codec}) {
    bytes += blob_bytes(text->size());
  }
  for (const auto& [name, value] : details.tags) {
    bytes += struct_bytes<wire::TextTag>() + blob_bytes(name.size()) + blob_bytes(value.size());
  }
  for (const auto& subtitle : details.subtitles) {
    bytes += struct_bytes<wire::Subtitle>() + blob_bytes(subtitle.language.size()) +
             blob_bytes(subtitle.title.size());
  }
  bytes += film_streams_bytes_max(details);
  return bytes;
}

std::size_t film_bytes(const Item& item) {
  const auto& film = item.details.film;
  const auto facts = struct_bytes<wire::FilmFacts>() + blob_bytes(film.plot.size()) +
                     blob_bytes(film.edition.size()) + blob_bytes(film.series.size());
  const auto context = struct_bytes<wire::FilmContext>() + 7 * blob_bytes(ItemId::size);
  return (film == FilmFacts{} ? 0 : facts) + (item.context.film == FilmContext{} ? 0 : context);
}

Collection read_collection(wire::Item::Reader from, FieldReader& in) {
  const auto later = static_cast<Collection>(from.getLaterCollection());
  return later == Collection::series || later == Collection::season
             ? later
             : in.enumeration(from.getCollection(), Collection::playlist, "collection");
}

std::size_t music_bytes(const Item& item) {
  const auto& context = item.context;
  // Each of the three lists has a word of its own.
  auto bytes = 3 * sizeof(capnp::word) + blob_bytes(context.album_title.size()) +
               blob_bytes(context.album_artist.size());
  for (const auto& chapter : item.details.chapters) {
    bytes += struct_bytes<wire::Chapter>() + blob_bytes(chapter.title.size());
  }
  for (const auto& disc : context.discs) {
    bytes += struct_bytes<wire::AlbumDisc>() + blob_bytes(disc.title.size());
  }
  return bytes;
}

std::optional<std::int64_t> read_taken(wire::Item::Taken::Reader from) {
  return from.isAtS() ? std::optional(from.getAtS()) : std::nullopt;
}

}  // namespace

std::size_t home::encoded_bytes_max(const Item& item) {
  return struct_bytes<wire::Item>() + 3 * blob_bytes(ItemId::size) + blob_bytes(item.title.size()) +
         blob_bytes(item.artist.size()) + blob_bytes(item.album.size()) +
         blob_bytes(item.mime.size()) + blob_bytes(item.extension.size()) +
         blob_bytes(item.art_extension.size()) + details_bytes(item.details) + music_bytes(item) +
         film_bytes(item) +
         struct_bytes<wire::ItemContext>() + struct_bytes<wire::PersonalMarks>() +
         struct_bytes<wire::Languages>() + blob_bytes(item.context.languages.sound.size()) +
         blob_bytes(item.context.languages.subtitles.size()) + 3 * blob_bytes(ItemId::size) +
         blob_bytes(item.context.file_name.size());
}

std::size_t home::encoded_bytes_max(const ScanProblem& problem) {
  return struct_bytes<wire::ScanProblem>() + blob_bytes(problem.path.size()) +
         blob_bytes(problem.reason.size());
}

void Codec<Item>::write(Wire::Builder to, const Item& from) {
  to.setId(data_of(from.id));
  if (!from.parent.is_zero()) {
    to.setParent(data_of(from.parent));
  }
  to.setKind(static_cast<wire::ItemKind>(from.kind));
  to.setTitle(text_of(from.title));
  to.setArtist(text_of(from.artist));
  to.setAlbum(text_of(from.album));
  to.setTrack(from.track);
  to.setDurationMs(from.duration_ms);
  to.setWidth(from.width);
  to.setHeight(from.height);
  if (from.taken_at_s) {
    to.getTaken().setAtS(*from.taken_at_s);
  }
  to.setSize(from.size);
  to.setMime(text_of(from.mime));
  to.setExtension(text_of(from.extension));
  to.setAddedAtMs(from.added_at_ms);
  if (!from.version.is_zero()) {
    to.setVersion(data_of(from.version));
  }
  to.setArtExtension(text_of(from.art_extension));
  if (from.collection <= Collection::playlist) {
    to.setCollection(static_cast<wire::Collection>(from.collection));
  } else {
    to.setLaterCollection(static_cast<std::uint8_t>(from.collection));
  }
  Codec<ItemDetails>::write(to.initDetails(), from.details);
  if (from.context != ItemContext{}) {
    Codec<ItemContext>::write(to.initContext(), from.context);
  }
}

Item Codec<Item>::read(Wire::Reader from, FieldReader& in) {
  return {
      .id = in.id<ItemId>(from.getId(), "id"),
      .parent = in.id_or_zero<ItemId>(from.getParent(), "parent"),
      .kind = in.enumeration(from.getKind(), ItemKind::image, "kind"),
      .title = in.text(from.getTitle(), limits::title_bytes_max, "title"),
      .artist = in.text(from.getArtist(), limits::title_bytes_max, "artist"),
      .album = in.text(from.getAlbum(), limits::title_bytes_max, "album"),
      .track = from.getTrack(),
      .duration_ms = from.getDurationMs(),
      .width = from.getWidth(),
      .height = from.getHeight(),
      .taken_at_s = read_taken(from.getTaken()),
      .size = from.getSize(),
      .mime = in.text(from.getMime(), limits::name_bytes_max, "mime"),
      .extension = in.text(from.getExtension(), limits::name_bytes_max, "extension"),
      .added_at_ms = from.getAddedAtMs(),
      .version = in.id_or_zero<ItemVersion>(from.getVersion(), "version"),
      .art_extension = in.text(from.getArtExtension(), limits::name_bytes_max, "art extension"),
      .collection = read_collection(from, in),
      .details = Codec<ItemDetails>::read(from.getDetails(), in),
      .context = Codec<ItemContext>::read(from.getContext(), in),
  };
}

template <>
struct Codec<DescribeHome> {
  using Wire = wire::DescribeHome;
  static void write(Wire::Builder, const DescribeHome&) {}
  static DescribeHome read(Wire::Reader, FieldReader&) { return {}; }
};

template <>
struct Codec<ScanProgress> {
  using Wire = wire::ScanProgress;
  static void write(Wire::Builder to, const ScanProgress& from) {
    to.setState(static_cast<wire::ScanState>(from.state));
    to.setDone(from.done);
    to.setTotal(from.total);
  }
  static ScanProgress read(Wire::Reader from, FieldReader& in) {
    return {in.enumeration(from.getState(), ScanState::scanning, "state"), from.getDone(),
            from.getTotal()};
  }
};

template <>
struct Codec<HomeDescribed> {
  using Wire = wire::HomeDescribed;
  static void write(Wire::Builder to, const HomeDescribed& from) {
    to.setName(text_of(from.name));
    Codec<ScanProgress>::write(to.initScan(), from.scan);
    to.setAccountSequence(from.account_sequence);
    to.setAccountHead(data_of(from.account_head));
  }
  static HomeDescribed read(Wire::Reader from, FieldReader& in) {
    return {in.text(from.getName(), limits::name_bytes_max, "name"),
            Codec<ScanProgress>::read(from.getScan(), in), from.getAccountSequence(),
            in.id<directory::ChainHash>(from.getAccountHead(), "account_head")};
  }
};

template <>
struct Codec<HandEvents> {
  using Wire = wire::HandEvents;
  static void write(Wire::Builder to, const HandEvents& from) {
    write_list(to.initEvents(count_of(from.events)), from.events);
  }
  static HandEvents read(Wire::Reader from, FieldReader& in) {
    return {in.list<directory::RecordedEvent>(from.getEvents(), limits::chain_page, "events")};
  }
};

template <>
struct Codec<FindFolder> {
  using Wire = wire::FindFolder;
  static void write(Wire::Builder to, const FindFolder& from) {
    to.setPath(text_of(from.path));
    if (!from.folder.is_zero()) {
      to.setFolder(data_of(from.folder));
    }
  }
  static FindFolder read(Wire::Reader from, FieldReader& in) {
    return {in.text(from.getPath(), limits::path_bytes_max, "path"),
            in.id_or_zero<FolderId>(from.getFolder(), "folder")};
  }
};

template <>
struct Codec<FolderFound> {
  using Wire = wire::FolderFound;
  static void write(Wire::Builder to, const FolderFound& from) {
    to.setFolder(data_of(from.folder));
    to.setPath(text_of(from.path));
  }
  static FolderFound read(Wire::Reader from, FieldReader& in) {
    return {in.id<FolderId>(from.getFolder(), "folder"),
            in.text(from.getPath(), limits::path_bytes_max, "path")};
  }
};

template <>
struct Codec<BrowseItems> {
  using Wire = wire::BrowseItems;
  static void write(Wire::Builder to, const BrowseItems& from) {
    if (!from.parent.is_zero()) {
      to.setParent(data_of(from.parent));
    }
    to.setCursor(text_of(from.cursor));
    to.setLimit(from.limit);
    Codec<ListOptions>::write(to.initOptions(), from.options);
    write_ids(to.initWithin(count_of(from.within)), from.within);
  }
  static BrowseItems read(Wire::Reader from, FieldReader& in) {
    return {in.id_or_zero<ItemId>(from.getParent(), "parent"),
            in.text(from.getCursor(), limits::cursor_bytes_max, "cursor"), from.getLimit(),
            Codec<ListOptions>::read(from.getOptions(), in),
            in.ids<ItemId>(from.getWithin(), within_max, "within")};
  }
};

template <>
struct Codec<SearchItems> {
  using Wire = wire::SearchItems;
  static void write(Wire::Builder to, const SearchItems& from) {
    to.setQuery(text_of(from.query));
    to.setCursor(text_of(from.cursor));
    to.setLimit(from.limit);
    to.setParent(data_or_none(from.parent));
    Codec<ListOptions>::write(to.initOptions(), from.options);
    write_ids(to.initWithin(count_of(from.within)), from.within);
  }
  static SearchItems read(Wire::Reader from, FieldReader& in) {
    return {in.text(from.getQuery(), limits::query_bytes_max, "query"),
            in.text(from.getCursor(), limits::cursor_bytes_max, "cursor"),
            from.getLimit(),
            in.id_or_zero<ItemId>(from.getParent(), "parent"),
            Codec<ListOptions>::read(from.getOptions(), in),
            in.ids<ItemId>(from.getWithin(), within_max, "within")};
  }
};

template <>
struct Codec<ShowItem> {
  using Wire = wire::ShowItem;
  static void write(Wire::Builder to, const ShowItem& from) {
    to.setItem(data_of(from.item));
    write_ids(to.initWithin(count_of(from.within)), from.within);
  }
  static ShowItem read(Wire::Reader from, FieldReader& in) {
    return {in.id<ItemId>(from.getItem(), "item"),
            in.ids<ItemId>(from.getWithin(), within_max, "within")};
  }
};

template <>
struct Codec<ItemsPage> {
  using Wire = wire::ItemsPage;
  static void write(Wire::Builder to, const ItemsPage& from) {
    write_list(to.initItems(count_of(from.items)), from.items);
    to.setNext(text_of(from.next));
    to.setTotal(from.total);
    to.setRevision(from.revision);
  }
  static ItemsPage read(Wire::Reader from, FieldReader& in) {
    return {in.list<Item>(from.getItems(), limits::page_items_max, "items"),
            in.text(from.getNext(), limits::cursor_bytes_max, "next"), from.getTotal(),
            from.getRevision()};
  }
};

template <>
struct Codec<StartRescan> {
  using Wire = wire::StartRescan;
  static void write(Wire::Builder, const StartRescan&) {}
  static StartRescan read(Wire::Reader, FieldReader&) { return {}; }
};

template <>
struct Codec<ShowScan> {
  using Wire = wire::ShowScan;
  static void write(Wire::Builder, const ShowScan&) {}
  static ShowScan read(Wire::Reader, FieldReader&) { return {}; }
};

template <>
struct Codec<ScanProblem> {
  using Wire = wire::ScanProblem;
  static void write(Wire::Builder to, const ScanProblem& from) {
    to.setPath(data_of(from.path));
    to.setReason(text_of(from.reason));
  }
  static ScanProblem read(Wire::Reader from, FieldReader& in) {
    return {in.bytes(from.getPath(), limits::path_bytes_max, "path"),
            in.text(from.getReason(), limits::name_bytes_max, "reason")};
  }
};

template <>
struct Codec<ScanShown> {
  using Wire = wire::ScanShown;
  static void write(Wire::Builder to, const ScanShown& from) {
    Codec<ScanProgress>::write(to.initProgress(), from.progress);
    to.setRun(from.run);
    to.setFinished(from.finished);
    to.setAdded(from.added);
    to.setChanged(from.changed);
    to.setRemoved(from.removed);
    write_list(to.initProblems(count_of(from.problems)), from.problems);
    to.setProblemsLeftOut(from.problems_left_out);
    write_list(to.initSkipped(count_of(from.skipped)), from.skipped);
    write_list(to.initMissing(count_of(from.missing)), from.missing);
  }
  static ScanShown read(Wire::Reader from, FieldReader& in) {
    return {
        .progress = Codec<ScanProgress>::read(from.getProgress(), in),
        .run = from.getRun(),
        .finished = from.getFinished(),
        .added = from.getAdded(),
        .changed = from.getChanged(),
        .removed = from.getRemoved(),
        .problems = in.list<ScanProblem>(from.getProblems(), scan_problems_max, "problems"),
        .problems_left_out = from.getProblemsLeftOut(),
        .skipped = in.list<SkipCount>(from.getSkipped(), skip_reasons_max, "skipped"),
        .missing = in.list<MissingFolder>(from.getMissing(), missing_folders_max, "missing"),
    };
  }
};

template <>
struct Codec<RenewTicket> {
  using Wire = wire::RenewTicket;
  static void write(Wire::Builder, const RenewTicket&) {}
  static RenewTicket read(Wire::Reader, FieldReader&) { return {}; }
};

template <>
struct Codec<StreamRequest> {
  using Wire = wire::StreamRequest;
  static void write(Wire::Builder to, const StreamRequest& from) {
    to.setItem(data_of(from.item));
    to.setPart(static_cast<wire::StreamPart>(from.part));
    if (!from.version.is_zero()) {
      to.setVersion(data_of(from.version));
    }
    to.setOffset(from.offset);
    to.setEnd(from.end);
    to.setCredit(from.credit);
    Codec<Rendition>::write(to.initRendition(), from.rendition);
    write_ids(to.initWithin(count_of(from.within)), from.within);
    to.setOffersGcm(from.offers_gcm);
  }
  static StreamRequest read(Wire::Reader from, FieldReader& in) {
    return {
        .item = in.id<ItemId>(from.getItem(), "item"),
        .part = in.enumeration(from.getPart(), StreamPart::art, "part"),
        .version = in.id_or_zero<ItemVersion>(from.getVersion(), "version"),
        .offset = from.getOffset(),
        .end = from.getEnd(),
        .credit = from.getCredit(),
        .rendition = Codec<Rendition>::read(from.getRendition(), in),
        .within = in.ids<ItemId>(from.getWithin(), within_max, "within"),
        .offers_gcm = from.getOffersGcm(),
    };
  }
};

template <>
struct Codec<StreamHeader> {
  using Wire = wire::StreamHeader;
  static constexpr auto unavailable = static_cast<std::uint16_t>(ErrorCode::item_unavailable);
  static void write(Wire::Builder to, const StreamHeader& from) {
    const bool is_unavailable = from.error == unavailable;
    to.setError(is_unavailable ? static_cast<std::uint16_t>(ErrorCode::item_gone) : from.error);
    to.setIsUnavailable(is_unavailable);
    if (!from.version.is_zero()) {
      to.setVersion(data_of(from.version));
    }
    to.setSize(from.size);
    to.setOffset(from.offset);
    to.setMime(text_of(from.mime));
  }
  static StreamHeader read(Wire::Reader from, FieldReader& in) {
    return {
        .error = from.getIsUnavailable() ? unavailable : from.getError(),
        .version = in.id_or_zero<ItemVersion>(from.getVersion(), "version"),
        .size = from.getSize(),
        .offset = from.getOffset(),
        .mime = in.text(from.getMime(), limits::name_bytes_max, "mime"),
    };
  }
};

template <>
struct Codec<FetchObject> {
  using Wire = wire::FetchObject;
  static void write(Wire::Builder to, const FetchObject& from) {
    Codec<StreamRequest>::write(to.initRequest(), from.request);
  }
  static FetchObject read(Wire::Reader from, FieldReader& in) {
    return {Codec<StreamRequest>::read(from.getRequest(), in)};
  }
};

template <>
struct Codec<ObjectFetched> {
  using Wire = wire::ObjectFetched;
  static void write(Wire::Builder to, const ObjectFetched& from) {
    Codec<StreamHeader>::write(to.initHeader(), from.header);
    to.setBytes(data_of(from.bytes));
    to.setMakingMs(from.making_ms);
  }
  static ObjectFetched read(Wire::Reader from, FieldReader& in) {
    return {Codec<StreamHeader>::read(from.getHeader(), in),
            in.bytes(from.getBytes(), object_bytes_max, "bytes"), from.getMakingMs()};
  }
};

HEARTH_MESSAGE_CODEC(DescribeHome);
HEARTH_MESSAGE_CODEC(HomeDescribed);
HEARTH_MESSAGE_CODEC(HandEvents);
HEARTH_MESSAGE_CODEC(FindFolder);
HEARTH_MESSAGE_CODEC(FolderFound);
HEARTH_MESSAGE_CODEC(BrowseItems);
HEARTH_MESSAGE_CODEC(SearchItems);
HEARTH_MESSAGE_CODEC(ShowItem);
HEARTH_MESSAGE_CODEC(ItemsPage);
HEARTH_MESSAGE_CODEC(StartRescan);
HEARTH_MESSAGE_CODEC(ShowScan);
HEARTH_MESSAGE_CODEC(ScanShown);
HEARTH_MESSAGE_CODEC(RenewTicket);
HEARTH_MESSAGE_CODEC(StreamRequest);
HEARTH_MESSAGE_CODEC(StreamHeader);
HEARTH_MESSAGE_CODEC(FetchObject);
HEARTH_MESSAGE_CODEC(ObjectFetched);

}  // namespace hearth
