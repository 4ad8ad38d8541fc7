// Top songs, similar songs and artists, and what else other servers ask Last.fm for. All of it
// comes from the library's own tags and the caller's plays.

#include "actors/library/entries/tag_values.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/views.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/subsonic/entities.hpp"
#include "nodes/home/subsonic/list_reader.hpp"
#include "nodes/home/subsonic/methods.hpp"

#include <range/v3/view/join.hpp>

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

namespace hearth::subsonic {

namespace {

/// The most songs of an answer, and the size of the mix in which similar artists are looked for.
constexpr std::uint32_t related_songs_max = 500;

bool is_any_item(const home::Item& /*item*/) {
  return true;
}

Listing songs_like(home::View view, const ItemId& like, std::uint32_t seed = 0) {
  return {.parent = home::view_id(view), .subject = like, .seed = seed};
}

void send_related_songs(const CallPtr& call, std::string_view name, const Listing& listing) {
  const auto count = std::min(call->parameters().number("count", 50), related_songs_max);
  if (!call->check_parameters()) {
    return;
  }
  const auto songs = std::make_shared<ElementList>(call->list("song"));
  read_list(
      call, listing, {{0, count}},
      [call, songs](const home::Item& song) { songs->add(child_of(call->format(), song)); },
      [call, name, songs] { call->succeed(name, call->element().list(*songs)); });
}

/// Without an artist, these are the top songs of the whole library.
void get_top_songs(const CallPtr& call) {
  const auto send = [call](const ItemId& artist) {
    send_related_songs(call, "topSongs", songs_like(home::View::top, artist));
  };
  if (call->parameters().has("id")) {
    call->show_named("id", is_any_item, [send](const home::Item& artist) { send(artist.id); });
    return;
  }
  // Apps send a song's whole credit, such as "Ann feat. Ben".
  const auto name = home::main_artist(http::trimmed(call->parameters().text("artist")));
  send(name.empty() ? ItemId{} : home::group_id(home::Collection::artist, name));
}

void get_similar_songs(const CallPtr& call, std::string_view name) {
  call->show_named("id", is_any_item, [call, name](const home::Item& item) {
    const auto seed = static_cast<std::uint32_t>(seal::random_u64());
    send_related_songs(call, name, songs_like(home::View::mix, item.id, seed));
  });
}

/// Calls `found` with the artist or album that `item` is or belongs to, and with `item` if there is
/// none. A folder stands for the artist of its name, and for the album of its first song.
void find_subject(const CallPtr& call, const home::Item& item, home::Collection wanted,
                  const Call::OnItem& found) {
  const auto first_or_item = [item, found](const home::ItemsPage& page) {
    found(page.items.empty() ? item : page.items.front());
  };
  const bool wants_artist = wanted == home::Collection::artist;
  auto id = wants_artist ? item.context.artist : item.context.album;
  if (is_folder(item) && !wants_artist) {
    call->ask(page_question(*call, {item.id}, {0, 1}), [call, item, wanted, found](auto& page) {
      const bool has_song = !page.items.empty() && is_playable(page.items.front());
      has_song ? find_subject(call, page.items.front(), wanted, found) : found(item);
    });
    return;
  }
  id = is_folder(item) ? home::group_id(wanted, item.title) : id;
  if (item.collection == wanted || id.is_zero()) {
    found(item);
  } else {
    call->ask(home::ShowItem{id}, first_or_item, Call::IfMissing::empty_page);
  }
}

void get_album_info(const CallPtr& call) {
  call->show_named("id", is_any_item, [call](const home::Item& item) {
    find_subject(call, item, home::Collection::album, [call](const home::Item& album) {
      const auto id = album.details.tag("musicbrainz_albumid");
      call->succeed("albumInfo", call->element().text_element("musicBrainzId", id));
    });
  });
}

/// Similar artists are the others in the artist's mix, in the order in which they first appear.
void send_artist_info(const CallPtr& call, const home::Item& artist, std::string_view name,
                      Describe describe) {
  const auto count = call->parameters().number("count", 20);
  if (!call->check_parameters()) {
    return;
  }
  const auto questions = std::make_shared<std::vector<home::LibraryQuestion>>();
  const auto note = [questions, count, own = artist.id](const home::Item& song) {
    const home::LibraryQuestion question = home::ShowItem{song.context.artist};
    if (song.context.artist != own && !song.context.artist.is_zero() && questions->size() < count &&
        std::ranges::count(*questions, question) == 0) {
      questions->push_back(question);
    }
  };
  const auto show = [call, questions, name, describe,
                     id = artist.details.tag("musicbrainz_artistid")] {
    const auto pages = std::make_shared<std::vector<std::vector<home::Item>>>(questions->size());
    const auto keep = [pages](std::size_t index, auto& page) { (*pages)[index] = page.items; };
    ask_each(call, *questions, keep, [call, pages, name, describe, id] {
      auto similar = call->list("similarArtist");
      for (const auto& other : *pages | ranges::views::join) {
        similar.add(describe(call->format(), other));
      }
      call->succeed(name, call->element().text_element("musicBrainzId", id).list(similar));
    });
  };
  read_list(call, songs_like(home::View::mix, artist.id), {{0, related_songs_max}}, note, show);
}

void get_artist_info(const CallPtr& call, std::string_view name, Describe describe) {
  call->show_named("id", is_any_item, [call, name, describe](const home::Item& item) {
    find_subject(call, item, home::Collection::artist, [call, name, describe](auto& artist) {
      send_artist_info(call, artist, name, describe);
    });
  });
}

}  // namespace

void add_discovery_methods(Methods& methods) {
  methods["getTopSongs"] = get_top_songs;
  methods["getSimilarSongs"] = [](const CallPtr& call) { get_similar_songs(call, "similarSongs"); };
  methods["getSimilarSongs2"] = [](const CallPtr& call) {
    get_similar_songs(call, "similarSongs2");
  };
  methods["getArtistInfo"] = [](const CallPtr& call) {
    get_artist_info(call, "artistInfo", index_entry_of);
  };
  methods["getArtistInfo2"] = [](const CallPtr& call) {
    get_artist_info(call, "artistInfo2", artist_of);
  };
  methods["getAlbumInfo"] = get_album_info;
  methods["getAlbumInfo2"] = get_album_info;
}

}  // namespace hearth::subsonic
