// Top songs, similar songs and artists, and what else other servers ask Last.fm for. All of it
// comes from the library's own tags and the caller's plays.

#include "actors/library/entries/tag_values.hpp"
#include "messages/home/views.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/subsonic/entities.hpp"
#include "nodes/home/subsonic/list_reader.hpp"
#include "nodes/home/subsonic/methods.hpp"

#include <algorithm>
#include <functional>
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

Task<Answer> list_related_songs(Call& call, std::string_view name, const Listing& listing) {
  const Spans first{{0, std::min(call.parameters().number("count", 50), related_songs_max)}};
  co_await call.check_parameters();
  co_return call.ok(name, co_await describe_list(call, listing, "song", child_of, first));
}

/// Without an artist, these are the top songs of the whole library.
Task<Answer> get_top_songs(Call& call) {
  // Apps send a song's whole credit, such as "Ann feat. Ben".
  const auto name = home::main_artist(http::trimmed(call.parameters().text("artist")));
  auto artist = name.empty() ? ItemId{} : home::group_id(home::Collection::artist, name);
  if (call.parameters().has("id")) {
    artist = (co_await call.show_named("id", is_any_item)).id;
  }
  co_return co_await list_related_songs(call, "topSongs", songs_like(home::View::top, artist));
}

Task<Answer> get_similar_songs(Call& call, std::string_view name) {
  const auto item = co_await call.show_named("id", is_any_item);
  const auto seed = static_cast<std::uint32_t>(seal::random_u64());
  co_return co_await list_related_songs(call, name, songs_like(home::View::mix, item.id, seed));
}

/// The artist or album that the named item is or belongs to, or the item if there is none. A folder
/// stands for the artist of its name, and for the album of its first song.
Task<home::Item> find_subject(Call& call, home::Collection wanted) {
  auto item = co_await call.show_named("id", is_any_item);
  const bool wants_artist = wanted == home::Collection::artist;
  if (is_folder(item) && !wants_artist) {
    const auto page = co_await read_page(call, {item.id}, {0, 1});
    if (page.items.empty() || !is_playable(page.items.front())) {
      co_return item;
    }
    item = page.items.front();
  }
  auto id = wants_artist ? item.context.artist : item.context.album;
  id = is_folder(item) ? home::group_id(wanted, item.title) : id;
  if (item.collection == wanted || id.is_zero()) {
    co_return item;
  }
  const auto subject = co_await media::unless_missing(call.library().show(id));
  co_return subject.id.is_zero() ? item : subject;
}

Task<Answer> get_album_info(Call& call) {
  const auto album = co_await find_subject(call, home::Collection::album);
  const auto id = album.details.tag("musicbrainz_albumid");
  co_return call.ok("albumInfo", call.element().text_element("musicBrainzId", id));
}

/// Similar artists are the others in the artist's mix, in the order in which they first appear.
Task<Answer> get_artist_info(Call& call, std::string_view name, Describe describe) {
  const auto artist = co_await find_subject(call, home::Collection::artist);
  const auto count = call.parameters().number("count", 20);
  co_await call.check_parameters();
  std::vector<ItemId> ids;
  const auto note = [&](const home::Item& song) {
    const auto& id = song.context.artist;
    if (id != artist.id && !id.is_zero() && ids.size() < count && !std::ranges::contains(ids, id)) {
      ids.push_back(id);
    }
  };
  co_await read_list(call, songs_like(home::View::mix, artist.id), note, {{0, related_songs_max}});
  const auto others = co_await all<home::Item>(ids.size(), [&](std::size_t index) {
    return media::unless_missing(call.library().show(ids[index]));
  });
  auto similar = call.list("similarArtist");
  for (const auto& other : others) {
    if (!other.id.is_zero()) {
      similar.add(describe(call.format(), other));
    }
  }
  const auto id = artist.details.tag("musicbrainz_artistid");
  co_return call.ok(name, call.element().text_element("musicBrainzId", id).list(similar));
}

}  // namespace

void add_discovery_methods(Methods& methods) {
  methods["getTopSongs"] = get_top_songs;
  methods["getSimilarSongs"] = std::bind_back(get_similar_songs, "similarSongs");
  methods["getSimilarSongs2"] = std::bind_back(get_similar_songs, "similarSongs2");
  methods["getArtistInfo"] = std::bind_back(get_artist_info, "artistInfo", index_entry_of);
  methods["getArtistInfo2"] = std::bind_back(get_artist_info, "artistInfo2", artist_of);
  methods["getAlbumInfo"] = get_album_info;
  methods["getAlbumInfo2"] = get_album_info;
}

}  // namespace hearth::subsonic
