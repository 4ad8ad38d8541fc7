#include "nodes/home/scan/decode/vobsub_index.hpp"

#include "nodes/home/scan/decode/ascii.hpp"

#include <optional>

namespace hearth::home {

ProbeAnswer parse_vobsub_index(std::string_view content) {
  ProbeAnswer answer;
  // FFmpeg knows the format by this line, and so reads no other file that ends in ".idx".
  if (!content.starts_with("# VobSub index file")) {
    return answer;
  }
  auto& tracks = answer.details.picture_subtitles;
  std::optional<Subtitle> announced;
  while (!content.empty() && tracks.size() < picture_subtitles_max) {
    auto line = take_field(content, "\r\n");
    const auto key = take_field(line, ":");
    if (key == "id") {  // As in "id: en, index: 0".
      const auto language = ascii_trim(take_field(line, ","));
      take_field(line, ":");
      announced = {.language = std::string(is_one_of(language, "-- und") ? "" : language),
                   .stream = leading_number(ascii_trim(line))};
    } else if (key == "timestamp" && announced) {  // A track without cues does not count.
      tracks.push_back(*announced);
      announced.reset();
    }
  }
  answer.readable = !tracks.empty();
  answer.kind = ItemKind::video;
  return answer;
}

}  // namespace hearth::home
