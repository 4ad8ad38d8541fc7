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
#include <memory>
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

void get_music_folders(const CallPtr& call) {
  list_music_folders(call, [call](const std::vector<MusicFolder>& all) {
    auto folders = call->list("musicFolder");
    for (const auto& folder : all) {
      folders.add(call->element().number("id", folder.number).text("name", folder.name));
    }
    call->succeed("musicFolders", call->element().list(folders));
  });
}

/// `state` changes with the library, and not with plays or the queue.
void send_indexes(const CallPtr& call, std::uint64_t since_ms, std::uint64_t state) {
  const auto digest = std::make_shared<std::uint64_t>(state);
  // The home orders folders by their names, and the index by their sort names.
  const auto folders = std::make_shared<std::map<std::string, std::pair<char, Element>>>();
  const auto files = std::make_shared<ElementList>(call->list("child"));
  const auto add = [call, folders, files, digest](const home::Item& item) {
    const auto& marks = item.context.marks;
    *digest = home::stable_hash(home::stable_hash(*digest, marks.favourite_at_ms), marks.rating);
    if (is_folder(item)) {
      folders->try_emplace(home::ListKey().text(home::sort_name_of(item)).then(item.id),
                           index_letter(item), index_entry_of(call->format(), item));
    } else if (is_playable(item)) {
      files->add(child_of(call->format(), item));
    }
  };
  const auto& chosen = call->music_folders();
  const auto top = chosen.size() == 1 ? chosen.front() : ItemId{};
  read_list(call, without_photos(top), {Span{}}, add, [call, folders, files, digest, since_ms] {
    LetterIndex index(call->format());
    for (const auto& [key, folder] : *folders) {
      index.add(folder.first, folder.second);
    }
    auto& [seen, seen_at_ms] = call->user_state().indexes[call->music_folders()];
    if (std::exchange(seen, *digest) != *digest || seen_at_ms == 0) {
      seen_at_ms = std::max(unix_now_ms(), seen_at_ms + 1);
    }
    const auto changed_ms = static_cast<std::uint64_t>(seen_at_ms);
    auto body = call->element();
    body.number("lastModified", changed_ms).text("ignoredArticles", home::ignored_articles);
    call->succeed("indexes", changed_ms > since_ms ? body.list(index.groups()).list(*files) : body);
  });
}

void get_indexes(const CallPtr& call) {
  const bool is_conditional = call->parameters().text("ifModifiedSince") != "-1";
  const auto since_ms = is_conditional ? call->parameters().large_number("ifModifiedSince") : 0;
  if (!call->check_parameters()) {
    return;
  }
  const auto on_view = [call, since_ms](const home::ItemsPage& page) {
    const auto version = page.items.empty() ? ItemVersion{} : page.items.front().version;
    send_indexes(call, since_ms,
                 version.is_zero() ? call->revision() : home::stable_hash(to_text(version)));
  };
  call->ask(home::ShowItem{home::view_id(home::View::artists)}, on_view,
            Call::IfMissing::empty_page);
}

/// Without a `version`, the answer is built each time.
void send_artists(const CallPtr& call, const ItemVersion& version) {
  constexpr std::size_t kept_answers_max = 8;
  const std::tuple key(call->caller().home, call->caller().user, call->format(), version);
  auto& kept = call->kept_artists();
  if (const auto found = std::ranges::find(kept, key, &KeptArtists::key); found != kept.end()) {
    kept.splice(kept.begin(), kept, found);
    call->succeed("artists", found->body);
    return;
  }
  const auto index = std::make_shared<LetterIndex>(call->format());
  const Listing artists{home::view_id(home::View::artists), {}, {}, short_entries_max};
  const auto add = [index, format = call->format()](const home::Item& artist) {
    index->add(index_letter(artist), artist_of(format, artist));
  };
  read_list(call, artists, {Span{}}, add, [call, index, key, version, revision = call->revision()] {
    auto body = call->element();
    body.text("ignoredArticles", home::ignored_articles).list(index->groups());
    call->succeed("artists", body);
    // After a change between two pages, the answer is of no one version.
    if (auto& all = call->kept_artists(); !version.is_zero() && call->revision() == revision) {
      all.remove_if([&](const KeptArtists& older) {
        auto renewed = older.key;
        std::get<ItemVersion>(renewed) = version;
        return renewed == key;
      });
      all.push_front({key, std::move(body)});
      if (all.size() > kept_answers_max) {
        all.pop_back();
      }
    }
  });
}

void get_artists(const CallPtr& call) {
  const auto on_view = [call](const home::ItemsPage& page) {
    send_artists(call, page.items.empty() ? ItemVersion{} : page.items.front().version);
  };
  call->ask(home::ShowItem{home::view_id(home::View::artists), call->music_folders()}, on_view,
            Call::IfMissing::empty_page);
}

/// The names of an answer's element and of its members, and how a member is described.
struct ContainerShape {
  std::string_view name;
  std::string_view member;
  Describe describe;
};

void answer_with_members(const CallPtr& call, const Listing& container, Element head,
                         const ContainerShape& shape) {
  const auto members = std::make_shared<ElementList>(call->list(shape.member));
  const auto add = [call, members, shape](const home::Item& item) {
    if (item.kind != home::ItemKind::image) {
      members->add(shape.describe(call->format(), item));
    }
  };
  read_list(call, container, {Span{}}, add,
            [call, members, shape, body = std::move(head)]() mutable {
              call->succeed(shape.name, body.list(*members));
            });
}

void get_music_directory(const CallPtr& call) {
  static constexpr ContainerShape shape{"directory", "child", child_of};
  const auto id = call->parameters().text("id");
  const bool is_root = id == to_text(ItemId{});
  if (is_root || (http::all_digits(id) && !id.empty() && !ItemId::parse(id))) {
    find_music_folders(call, {is_root ? "" : id}, [call, id](const std::vector<MusicFolder>& all) {
      const auto found = all.empty() ? MusicFolder{} : all.front();
      answer_with_members(call, without_photos(found.folder),
                          call->element().text("id", id).text("name", found.name), shape);
    });
    return;
  }
  const auto is_container = [](const home::Item& item) {
    return item.kind == home::ItemKind::container;
  };
  call->show_named("id", is_container, [call](const home::Item& item) {
    const auto& parent = is_folder(item) ? item.parent : item.context.artist;
    auto head = index_entry_of(call->format(), item);
    head.optional_text("parent", parent.is_zero() ? "" : to_text(parent))
        .optional_number("playCount", item.context.marks.play_count);
    answer_with_members(call, without_photos(item.id), head, shape);
  });
}

void get_artist(const CallPtr& call) {
  const auto is_artist = [](const home::Item& item) {
    return item.collection == home::Collection::artist;
  };
  call->show_named("id", is_artist, [call](const home::Item& artist) {
    answer_with_members(call, {artist.id}, artist_of(call->format(), artist),
                        {"artist", "album", album_of});
  });
}

void get_album(const CallPtr& call) {
  const auto is_album = [](const home::Item& item) {
    return item.collection == home::Collection::album;
  };
  call->show_named("id", is_album, [call](const home::Item& album) {
    answer_with_members(call, {album.id}, album_of(call->format(), album),
                        {"album", "song", child_of});
  });
}

void get_song(const CallPtr& call) {
  call->show_named("id", is_playable, [call](const home::Item& song) {
    call->succeed("song", child_of(call->format(), song));
  });
}

void get_genres(const CallPtr& call) {
  const auto genres = std::make_shared<ElementList>(call->list("genre"));
  const auto add = [call, genres](const home::Item& genre) {
    const auto told = genre.details.tag("tracktotal");
    std::uint32_t songs = 0;
    std::from_chars(told.data(), told.data() + told.size(), songs);
    genres->add(call->element()
                    .number("songCount", songs)
                    .number("albumCount", genre.context.child_count)
                    .content(genre.title));
  };
  const Listing all{home::view_id(home::View::genres), {}, {}, short_entries_max};
  read_list(call, all, {Span{}}, add,
            [call, genres] { call->succeed("genres", call->element().list(*genres)); });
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
