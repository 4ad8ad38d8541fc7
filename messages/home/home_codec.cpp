#include "messages/home/film_streams_codec.hpp"
#include "messages/schema/home.codec.h"

namespace hearth {

using namespace home;  // NOLINT(google-build-using-namespace): specialisations live here.

namespace {

constexpr auto unavailable_code = static_cast<std::uint16_t>(ErrorCode::item_unavailable);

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

std::size_t credits_bytes(const FilmCredits& credits) {
  auto bytes = struct_bytes<wire::FilmCredits>() + 2 * sizeof(capnp::word);
  for (const auto* text : {&credits.directors, &credits.age_rating, &credits.collection,
                           &credits.tmdb_id, &credits.imdb_id}) {
    bytes += blob_bytes(text->size());
  }
  for (const auto& member : credits.cast) {
    bytes += struct_bytes<wire::CastMember>() + blob_bytes(member.name.size()) +
             blob_bytes(member.role.size());
  }
  for (const auto& rating : credits.ratings) {
    bytes += struct_bytes<wire::FilmRating>() + blob_bytes(rating.source.size());
  }
  return bytes;
}

std::size_t film_lists_bytes(const FilmContext& context) {
  auto bytes = context.other_files.size() * (sizeof(capnp::word) + blob_bytes(ItemId::size));
  for (const auto* facets :
       {&context.genres, &context.collections, &context.years, &context.age_ratings}) {
    bytes += sizeof(capnp::word);
    for (const auto& facet : *facets) {
      bytes += struct_bytes<wire::FilmFacet>() + blob_bytes(facet.name.size());
    }
  }
  return bytes;
}

std::size_t film_bytes(const Item& item) {
  const auto& film = item.details.film;
  const auto facts = struct_bytes<wire::FilmFacts>() + blob_bytes(film.plot.size()) +
                     blob_bytes(film.edition.size()) + blob_bytes(film.series.size()) +
                     credits_bytes(film.credits) + struct_bytes<wire::StatedViewing>() +
                     struct_bytes<wire::EmbeddedMotion>() +
                     blob_bytes(film.motion.video_codec.size());
  const auto context = struct_bytes<wire::FilmContext>() + 8 * blob_bytes(ItemId::size) +
                       film_lists_bytes(item.context.film);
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
  bytes += context.namesakes.size() * (sizeof(capnp::word) + blob_bytes(ItemId::size));
  for (const auto& disc : context.discs) {
    bytes += struct_bytes<wire::AlbumDisc>() + blob_bytes(disc.title.size());
  }
  return bytes;
}

std::size_t card_bytes(const Item& item) {
  // Each of the two lists has a word of its own.
  auto bytes = 2 * sizeof(capnp::word) + blob_bytes(ItemId::size) +
               item.parts.size() * (struct_bytes<wire::FilmPart>() + blob_bytes(ItemId::size));
  if (item.details.film.keys != home::CardKeys{}) {
    bytes += struct_bytes<wire::CardKeys>() + 2 * blob_bytes(ItemId::size);
  }
  for (const auto& version : item.versions) {
    bytes += encoded_bytes_max(version);
  }
  return bytes;
}

std::vector<Item> read_versions(wire::Item::Reader from, FieldReader& in) {
  const auto versions = from.getVersions();
  for (capnp::uint at = 0; at < versions.size() && at < home::film_versions_max; ++at) {
    if (versions[at].hasVersions()) {
      return {};
    }
  }
  return in.list<Item>(versions, home::film_versions_max, "versions");
}

std::optional<std::int64_t> read_taken(wire::Item::Taken::Reader from) {
  return from.isAtS() ? std::optional(from.getAtS()) : std::nullopt;
}

}  // namespace

std::size_t home::encoded_bytes_max(const Item& item) {
  const auto& playlist = item.context.playlist;
  const auto playlist_bytes =
      playlist == home::PlaylistFacts{}
          ? 0
          : struct_bytes<wire::PlaylistFacts>() + blob_bytes(playlist.comment.size()) +
                blob_bytes(playlist.rules.size()) + blob_bytes(playlist.author.size()) +
                blob_bytes(playlist.problem.size());
  const auto chosen_bytes =
      item.context.languages.chosen.size() *
      (sizeof(capnp::word) + struct_bytes<wire::ChosenTracks>() + blob_bytes(ItemId::size));
  return struct_bytes<wire::Item>() + playlist_bytes + chosen_bytes + 3 * blob_bytes(ItemId::size) +
         blob_bytes(item.title.size()) + blob_bytes(item.artist.size()) +
         blob_bytes(item.album.size()) + blob_bytes(item.mime.size()) +
         blob_bytes(item.extension.size()) + blob_bytes(item.art_extension.size()) +
         details_bytes(item.details) + music_bytes(item) + film_bytes(item) +
         struct_bytes<wire::ItemContext>() + struct_bytes<wire::PersonalMarks>() +
         struct_bytes<wire::Languages>() + blob_bytes(item.context.languages.sound.size()) +
         blob_bytes(item.context.languages.subtitles.size()) + 3 * blob_bytes(ItemId::size) +
         blob_bytes(item.context.file_name.size()) + card_bytes(item);
}

std::size_t home::encoded_bytes_max(const ScanProblem& problem) {
  return struct_bytes<wire::ScanProblem>() + blob_bytes(problem.path.size()) +
         blob_bytes(problem.reason.size()) + blob_bytes(problem.detail.size());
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
  if (!from.card.is_zero()) {
    to.setCard(data_of(from.card));
  }
  if (!from.parts.empty()) {
    write_list(to.initParts(count_of(from.parts)), from.parts);
  }
  if (!from.versions.empty()) {
    write_list(to.initVersions(count_of(from.versions)), from.versions);
  }
}

Item Codec<Item>::read(Wire::Reader from, FieldReader& in) {
  Item item;
  item.id = in.id<ItemId>(from.getId(), "id");
  item.parent = in.id_or_zero<ItemId>(from.getParent(), "parent");
  item.kind = in.enumeration(from.getKind(), ItemKind::image, "kind");
  item.title = in.text(from.getTitle(), limits::title_bytes_max, "title");
  item.artist = in.text(from.getArtist(), limits::title_bytes_max, "artist");
  item.album = in.text(from.getAlbum(), limits::title_bytes_max, "album");
  item.track = from.getTrack();
  item.duration_ms = from.getDurationMs();
  item.width = from.getWidth();
  item.height = from.getHeight();
  item.taken_at_s = read_taken(from.getTaken());
  item.size = from.getSize();
  item.mime = in.text(from.getMime(), limits::name_bytes_max, "mime");
  item.extension = in.text(from.getExtension(), limits::name_bytes_max, "extension");
  item.added_at_ms = from.getAddedAtMs();
  item.version = in.id_or_zero<ItemVersion>(from.getVersion(), "version");
  item.art_extension = in.text(from.getArtExtension(), limits::name_bytes_max, "art extension");
  item.collection = read_collection(from, in);
  item.details = Codec<ItemDetails>::read(from.getDetails(), in);
  item.context = Codec<ItemContext>::read(from.getContext(), in);
  item.card = in.id_or_zero<ItemId>(from.getCard(), "card");
  item.parts = in.list<home::FilmPart>(from.getParts(), home::film_parts_max, "parts");
  item.versions = read_versions(from, in);
  return item;
}

void Codec<StreamHeader>::write(Wire::Builder to, const StreamHeader& from) {
  const bool is_unavailable = from.error == unavailable_code;
  to.setError(is_unavailable ? static_cast<std::uint16_t>(ErrorCode::item_gone) : from.error);
  to.setIsUnavailable(is_unavailable);
  if (!from.version.is_zero()) {
    to.setVersion(data_of(from.version));
  }
  to.setSize(from.size);
  to.setOffset(from.offset);
  to.setMime(text_of(from.mime));
}

StreamHeader Codec<StreamHeader>::read(Wire::Reader from, FieldReader& in) {
  return {
      .error = from.getIsUnavailable() ? unavailable_code : from.getError(),
      .version = in.id_or_zero<ItemVersion>(from.getVersion(), "version"),
      .size = from.getSize(),
      .offset = from.getOffset(),
      .mime = in.text(from.getMime(), limits::name_bytes_max, "mime"),
  };
}

}  // namespace hearth
