// Lyrics, by a song's id or by its artist and title.

#include "actors/library/entries/music_tags.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/home/views.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/media/lyrics.hpp"
#include "nodes/home/subsonic/entities.hpp"
#include "nodes/home/subsonic/list_reader.hpp"
#include "nodes/home/subsonic/methods.hpp"

#include <fmt/format.h>
#include <utility>

namespace hearth::subsonic {

namespace {

/// So many of the best matches are looked through for a song that has the title and lyrics.
constexpr std::uint32_t lyrics_candidates_max = 100;

Task<media::Lyrics> read_lyrics(Call& call, const home::Item& song) {
  if (!song.details.has_lyrics) {
    co_return media::Lyrics{};
  }
  co_return co_await media::fetch_lyrics(call.library(), song.id);
}

Element structured_lyrics(const Call& call, const home::Item& song, const media::Lyrics& lyrics) {
  auto lines = call.list("line");
  for (const auto& line : lyrics.lines) {
    auto element = call.element();
    if (lyrics.is_timed) {
      element.number("start", line.start_ms);
    }
    lines.add(element.content(line.text));
  }
  auto element = call.element();
  element.text("lang", lyrics.language.empty() ? "und" : lyrics.language)
      .flag("synced", lyrics.is_timed)
      .optional_text("displayArtist", song.artist)
      .text("displayTitle", song.title)
      .list(lines);
  return element;
}

Task<Answer> get_lyrics_by_song_id(Call& call) {
  const auto song = co_await call.show_named("id", is_playable);
  const auto lyrics = co_await read_lyrics(call, song);
  auto list = call.list("structuredLyrics");
  if (!lyrics.lines.empty()) {
    list.add(structured_lyrics(call, song, lyrics));
  }
  co_return call.ok("lyricsList", std::move(list));
}

/// The search only finds candidates: the title must be the same, and the credit contain the artist.
Task<Answer> get_lyrics(Call& call) {
  const auto title = http::trimmed(call.parameters().text("title"));
  const auto artist = http::trimmed(call.parameters().text("artist"));
  home::Item song;
  const auto choose = [&song, title = home::fold_letters(title),
                       artist = home::fold_letters(artist)](const home::Item& item) {
    const auto credit = item.artist.empty() ? item.context.album_artist : item.artist;
    if (!song.details.has_lyrics && item.details.has_lyrics &&
        home::fold_letters(item.title) == title &&
        home::fold_letters(credit).find(artist) != std::string::npos) {
      song = item;
    }
  };
  const Listing songs{home::view_id(home::View::tracks),
                      {},
                      fmt::format("{} {}", title, artist == home::unknown_artist ? "" : artist)};
  co_await read_list(call, songs, choose, {{0, title.empty() ? 0 : lyrics_candidates_max}});
  const auto lyrics = co_await read_lyrics(call, song);
  std::string text;
  for (const auto& line : lyrics.lines) {
    text.append(text.empty() ? "" : "\n").append(line.text);
  }
  auto body = call.element();
  body.optional_text("artist", song.artist).optional_text("title", song.title).content(text);
  co_return call.ok("lyrics", body);
}

}  // namespace

void add_lyrics_methods(Methods& methods) {
  methods["getLyrics"] = get_lyrics;
  methods["getLyricsBySongId"] = get_lyrics_by_song_id;
}

}  // namespace hearth::subsonic
