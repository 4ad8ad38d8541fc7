// Any bytes as lyrics, as an ID3 tag, and as lines of NAME=value in a song's tags.

#include "actors/library/entries/music_tags.hpp"
#include "messages/base/check.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/media/lyrics.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/decode/audio_frames.hpp"
#include "nodes/home/scan/decode/media_tags.hpp"
#include "nodes/home/scan/decode/short_id3.hpp"
#include "nodes/home/scan/song_files.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <utility>

namespace fuzz_music_tags {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  namespace home = hearth::home;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  const auto lyrics = hearth::media::parse_lyrics(text);
  HEARTH_CHECK(std::ranges::is_sorted(lyrics.lines, {}, &hearth::media::LyricLine::start_ms));
  HEARTH_CHECK(hearth::is_utf8(lyrics.language));
  for (const auto& line : lyrics.lines) {
    HEARTH_CHECK(hearth::is_utf8(line.text) && (lyrics.is_timed || line.start_ms == 0));
  }

  const auto brief = home::read_short_id3(home::ByteSource(text));
  HEARTH_CHECK(brief.tag.size() + brief.left_out_bytes <= size);
  HEARTH_CHECK(home::id3v2_bytes(home::ByteSource(brief.tag), 0) == brief.tag.size());

  home::MediaTags tags;
  for (auto rest = text; !rest.empty();) {
    auto line = home::take_field(rest, "\n");
    const auto name = home::take_field(line, "=");
    tags.add(name, line);
  }
  home::ProbeAnswer read;
  read.readable = true;
  read.duration_ms = 100'000;
  std::move(tags).fill(read);
  read.details.is_audiobook = read.details.is_audiobook || home::is_audiobook_path(text);
  const auto answer = home::decode_probe_answer(home::encode_probe_answer(read));
  HEARTH_CHECK(static_cast<bool>(answer));
  const auto& details = answer.value().details;
  HEARTH_CHECK(read.details.rating <= home::rating_max);
  HEARTH_CHECK(std::ranges::is_sorted(details.chapters, {}, &home::Chapter::start_ms));
  HEARTH_CHECK(std::abs(home::replay_gain_of(details).track_gain_db.value_or(0)) <= 64);
  const auto date = home::tagged_date(details, "date");
  HEARTH_CHECK(date.year <= 9999 && date.month <= 12 && date.day <= 31);
  home::Item track;
  track.artist = answer.value().artist;
  track.details = details;
  track.kind = home::ItemKind::audio;
  for (const auto& credit : home::credits_of(track)) {
    HEARTH_CHECK(!credit.name.empty() && hearth::is_utf8(credit.name) &&
                 hearth::is_utf8(credit.instrument) && hearth::is_utf8(credit.sort_name));
  }
  return 0;
}

}  // namespace fuzz_music_tags
