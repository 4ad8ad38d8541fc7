// Folders, artists, albums, songs and genres.

#include "actors/library/entries/list_key.hpp"
#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/list_form.hpp"
#include "messages/home/views.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/subsonic/entities.hpp"
#include "nodes/home/subsonic/list_reader.hpp"
#include "nodes/home/subsonic/methods.hpp"
#include "nodes/home/subsonic/music_folders.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <tuple>
#include <utility>

namespace hearth::subsonic {

namespace {

/// The first letter of the item's sort name without its accent, and "#" for all others.
char index_letter(const home::Item& item) {
  const auto name = home::sort_name_of(item);
  constexpr std::size_t letter_bytes_max = 16;
  const auto folded = home::fold_letters(name.substr(0, letter_bytes_max));
  const bool is_letter = !folded.empty() && folded.front() >= 'a' && folded.front() <= 'z';
  return is_letter ? static_cast<char>(folded.front() - 'a' + 'A') : '#';
}

/// LetterIndex groups entries by their letters.
class LetterIndex {
 public:
  explicit LetterIndex(Format format) : format_(format) {}

  void add(char letter, const Element& entry) {
    groups_.try_emplace(letter, format_, "artist").first->second.add(entry);
  }

  [[nodiscard]] ElementList groups() const {
    ElementList list(format_, "index");
    for (const auto& [letter, entries] : groups_) {
      list.add(Element(format_).text("name", std::string(1, letter)).list(entries));
    }
    return list;
  }

 private:
  Format format_;
  std::map<char, ElementList> groups_;
};

/// Apps are shown no photos, of which a folder may have thousands.
Listing without_photos(const ItemId& folder) {
  return {.parent = folder, .form = {.kinds = home::all_but_photos}};
}

Task<Answer> get_music_folders(Call& call) {
  auto folders = call.list("musicFolder");
  for (const auto& folder : co_await list_music_folders(call)) {
    folders.add(call.element().number("id", folder.number).text("name", folder.name));
  }
  co_return call.ok("musicFolders", std::move(folders));
}

struct ArtistsState {
  ItemVersion version;  ///< It changes with the library, and not with plays. Zero: unknown.
  std::uint64_t revision = 0;
};

Task<ArtistsState> artists_state(Call& call, const std::vector<ItemId>& within) {
  const home::ShowItem question{home::view_id(home::View::artists), within};
  const auto page = co_await media::unless_missing(call.library().ask(question));
  co_return ArtistsState{page.items.empty() ? ItemVersion{} : page.items.front().version,
                         page.revision};
}

Task<Answer> get_indexes(Call& call) {
  const bool is_conditional = call.parameters().text("ifModifiedSince") != "-1";
  const auto since_ms = is_conditional ? call.parameters().large_number("ifModifiedSince") : 0;
  co_await call.check_parameters();
  const auto state = co_await artists_state(call, {});
  auto digest =
      state.version.is_zero() ? state.revision : home::stable_hash(to_text(state.version));
  // The home orders folders by their names, and the index by their sort names.
  std::map<std::string, std::pair<char, Element>> folders;
  auto files = call.list("child");
  const auto& chosen = call.music_folders();
  const auto top = chosen.size() == 1 ? chosen.front() : ItemId{};
  co_await read_list(call, without_photos(top), [&](const home::Item& item) {
    const auto& marks = item.context.marks;
    digest = home::stable_hash(home::stable_hash(digest, marks.favourite_at_ms), marks.rating);
    if (is_folder(item)) {
      folders.try_emplace(home::ListKey().text(home::sort_name_of(item)).then(item.id),
                          index_letter(item), index_entry_of(call.format(), item));
    } else if (is_playable(item)) {
      files.add(child_of(call.format(), item));
    }
  });
  LetterIndex index(call.format());
  for (const auto& [key, folder] : folders) {
    index.add(folder.first, folder.second);
  }
  auto& [seen, seen_at_ms] = call.user_state().indexes[chosen];
  if (std::exchange(seen, digest) != digest || seen_at_ms == 0) {
    seen_at_ms = std::max(unix_now_ms(), seen_at_ms + 1);
  }
  const auto changed_ms = static_cast<std::uint64_t>(seen_at_ms);
  auto body = call.element();
  body.number("lastModified", changed_ms).text("ignoredArticles", home::ignored_articles);
  co_return call.ok("indexes",
                    changed_ms > since_ms ? body.list(index.groups()).list(files) : body);
}

/// Without a version, the answer is built each time.
Task<Answer> get_artists(Call& call) {
  constexpr std::size_t kept_answers_max = 8;
  const auto state = co_await artists_state(call, call.music_folders());
  const std::tuple key(call.caller().home, call.caller().user, call.format(), state.version);
  auto& kept = call.kept_artists();
  if (const auto found = std::ranges::find(kept, key, &KeptArtists::key); found != kept.end()) {
    kept.splice(kept.begin(), kept, found);
    co_return call.ok("artists", found->body);
  }
  LetterIndex index(call.format());
  const Listing artists{home::view_id(home::View::artists), {}, {}, short_entries_max};
  const auto revision = co_await read_list(call, artists, [&](const home::Item& artist) {
    index.add(index_letter(artist), artist_of(call.format(), artist));
  });
  auto body = call.element();
  body.text("ignoredArticles", home::ignored_articles).list(index.groups());
  // After a change between two pages, the answer is of no one version.
  if (!state.version.is_zero() && revision == state.revision) {
    kept.remove_if([&](const KeptArtists& older) {
      auto renewed = older.key;
      std::get<ItemVersion>(renewed) = state.version;
      return renewed == key;
    });
    kept.push_front({key, body});
    if (kept.size() > kept_answers_max) {
      kept.pop_back();
    }
  }
  co_return call.ok("artists", std::move(body));
}

/// Adds the members of `container` to `head`, as elements that are named `member`.
Task<Element> with_members(Call& call, Element head, const Listing& container,
                           std::string_view member, Describe describe) {
  auto members = call.list(member);
  co_await read_list(call, container, [&](const home::Item& item) {
    if (item.kind != home::ItemKind::image) {
      members.add(describe(call.format(), item));
    }
  });
  co_return std::move(head.list(std::move(members)));
}

Task<Answer> get_music_directory(Call& call) {
  const auto id = call.parameters().text("id");
  const bool is_root = id == to_text(ItemId{});
  auto head = call.element();
  ItemId folder;
  if (is_root || (http::all_digits(id) && !id.empty() && !ItemId::parse(id))) {
    const std::vector<std::string_view> numbers{is_root ? "" : id};
    const auto named = co_await find_music_folders(call, numbers);
    const auto found = named.empty() ? MusicFolder{} : named.front();
    head.text("id", id).text("name", found.name);
    folder = found.folder;
  } else {
    const auto item = co_await call.show_named(
        "id", [](const home::Item& each) { return each.kind == home::ItemKind::container; });
    const auto& parent = is_folder(item) ? item.parent : item.context.artist;
    head = index_entry_of(call.format(), item);
    head.optional_text("parent", parent.is_zero() ? "" : to_text(parent))
        .optional_number("playCount", item.context.marks.play_count);
    folder = item.id;
  }
  co_return call.ok("directory",
                    co_await with_members(call, head, without_photos(folder), "child", child_of));
}

Task<Answer> get_artist(Call& call) {
  const auto artist = co_await call.show_named(
      "id", [](const home::Item& item) { return item.collection == home::Collection::artist; });
  const auto head = artist_of(call.format(), artist);
  co_return call.ok("artist", co_await with_members(call, head, {artist.id}, "album", album_of));
}

Task<Answer> get_album(Call& call) {
  const auto album = co_await call.show_named(
      "id", [](const home::Item& item) { return item.collection == home::Collection::album; });
  const auto head = album_of(call.format(), album);
  co_return call.ok("album", co_await with_members(call, head, {album.id}, "song", child_of));
}

Task<Answer> get_song(Call& call) {
  const auto song = co_await call.show_named("id", is_playable);
  co_return call.ok("song", child_of(call.format(), song));
}

Element genre_of(Format format, const home::Item& genre) {
  const auto told = genre.details.tag("tracktotal");
  std::uint32_t songs = 0;
  std::from_chars(told.data(), told.data() + told.size(), songs);
  return Element(format)
      .number("songCount", songs)
      .number("albumCount", genre.context.child_count)
      .content(genre.title);
}

Task<Answer> get_genres(Call& call) {
  const Listing genres{home::view_id(home::View::genres), {}, {}, short_entries_max};
  co_return call.ok("genres", co_await describe_list(call, genres, "genre", genre_of));
}

}  // namespace

void add_browsing_methods(Methods& methods) {
  methods["getMusicFolders"] = get_music_folders;
  methods["getIndexes"] = get_indexes;
  methods["getMusicDirectory"] = get_music_directory;
  methods["getArtists"] = get_artists;
  methods["getArtist"] = get_artist;
  methods["getAlbum"] = get_album;
  methods["getSong"] = get_song;
  methods["getGenres"] = get_genres;
}

}  // namespace hearth::subsonic
