#include "nodes/home/media/subtitle_timing.hpp"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <optional>

namespace hearth::media {

namespace {

/// Reads "hh:mm:ss.ttt", in which the hours are optional and the point may be a comma.
std::optional<std::uint64_t> cue_time_ms(std::string_view text) {
  std::uint64_t seconds = 0;
  for (bool is_fraction = false;;) {
    std::uint32_t number = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
    if (read.ec != std::errc{}) {
      return std::nullopt;
    }
    if (is_fraction) {
      return seconds * 1000 + number;
    }
    seconds = seconds * 60 + number;
    text.remove_prefix(static_cast<std::size_t>(read.ptr - text.data()));
    is_fraction = !text.starts_with(':');
    text.remove_prefix(text.empty() ? 0 : 1);
  }
}

/// A block without a timing, such as the header or a style, stays as it is.
std::string shifted_block(std::string_view block, std::uint64_t start_ms, bool is_webvtt,
                          std::uint64_t delay_ms = 0) {
  constexpr std::string_view arrow = " --> ";
  const auto at = block.find(arrow);
  if (at == std::string_view::npos) {
    return std::string(block);
  }
  const auto line = block.rfind('\n', at) + 1;
  const auto from_ms = cue_time_ms(block.substr(line));
  const auto to_ms = cue_time_ms(block.substr(at + arrow.size()));
  if (!from_ms || !to_ms || *to_ms <= start_ms) {
    return {};
  }
  const auto shown = [start_ms, is_webvtt, delay_ms](std::uint64_t time_ms) {
    const auto ms = time_ms - std::min(time_ms, start_ms) + delay_ms;
    return fmt::format("{:02}:{:02}:{:02}{}{:03}", ms / 3'600'000, ms / 60'000 % 60, ms / 1000 % 60,
                       is_webvtt ? '.' : ',', ms % 1000);
  };
  const auto rest = std::min(block.find_first_of(" \t\n", at + arrow.size()), block.size());
  return fmt::format("{}{}{}{}{}", is_webvtt ? block.substr(0, line) : "", shown(*from_ms), arrow,
                     shown(*to_ms), block.substr(rest));
}

}  // namespace

std::vector<SubtitleCue> subtitle_cues(std::string_view text) {
  constexpr std::string_view arrow = " --> ";
  std::vector<SubtitleCue> cues;
  while (!text.empty()) {
    const auto block = text.substr(0, text.find("\n\n"));
    text.remove_prefix(std::min(block.size() + 2, text.size()));
    const auto at = block.find(arrow);
    const auto end = block.find('\n', at);
    if (end == std::string_view::npos) {
      continue;
    }
    const auto from_ms = cue_time_ms(block.substr(block.rfind('\n', at) + 1));
    const auto to_ms = cue_time_ms(block.substr(at + arrow.size()));
    if (const auto lines = block.substr(end + 1); from_ms && to_ms) {
      cues.push_back(
          {*from_ms, *to_ms, std::string(lines.substr(0, lines.find_last_not_of('\n') + 1))});
    }
  }
  return cues;
}

std::string shifted_subtitles(std::string_view text, std::uint64_t start_ms) {
  const bool is_webvtt = text.starts_with("WEBVTT");
  std::string shifted;
  for (int number = 0; !text.empty();) {
    const auto block = text.substr(0, std::min(text.find("\n\n"), text.size()) + 2);
    text.remove_prefix(block.size());
    if (const auto moved = shifted_block(block, start_ms, is_webvtt); !moved.empty()) {
      shifted += is_webvtt ? moved : fmt::format("{}\n{}", ++number, moved);
    }
  }
  return shifted.empty() ? "\n" : shifted;
}

std::string appended_subtitles(std::string text, std::string_view later, std::uint64_t start_ms) {
  const bool is_webvtt = text.starts_with("WEBVTT");
  text.erase(text.find_last_not_of('\n') + 1).append("\n\n");
  while (!later.empty()) {
    const auto block = later.substr(0, std::min(later.find("\n\n"), later.size()) + 2);
    later.remove_prefix(block.size());
    if (block.find(" --> ") != std::string_view::npos) {
      text += shifted_block(block, 0, is_webvtt, start_ms);
    }
  }
  return shifted_subtitles(text, 0);  // This numbers the cues of SRT.
}

std::string with_timestamp_map(std::string webvtt) {
  return webvtt.insert(
      std::min(webvtt.find('\n'), webvtt.size()),
      fmt::format("\nX-TIMESTAMP-MAP=MPEGTS:{},LOCAL:00:00:00.000", hls_first_timestamp));
}

}  // namespace hearth::media
