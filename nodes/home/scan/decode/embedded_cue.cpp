#include "nodes/home/scan/decode/embedded_cue.hpp"

#include "nodes/home/scan/cue_text.hpp"
#include "nodes/home/scan/decode/audio_frames.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

namespace hearth::home {

CueSheet embedded_cue_sheet(const ByteSource& file, const ProbeAnswer& answer,
                            std::string_view tag) {
  constexpr std::uint64_t image_ms_min = 600'000;
  constexpr std::uint64_t cue_block = 5;
  constexpr std::uint64_t last_block = 0x80;
  constexpr int blocks_max = 256;
  // A sheet of several files was copied into each song of a split album.
  if (auto files = tag.empty() ? std::vector<CueFile>() : parse_cue_sheet(tag); files.size() == 1) {
    return std::move(files.front().sheet);
  }
  if (answer.details.container != "flac" || answer.duration_ms < image_ms_min) {
    return {};
  }
  auto at = skip_id3v2(file) + 4;
  for (int blocks = 0; blocks < blocks_max; ++blocks) {
    const auto head = file.read(at, 4);
    const auto type = number_at(head, 0, 1);
    const auto bytes = number_at(head, 1, 3);
    if (type % last_block == cue_block) {
      const auto block = file.read(at + 4, std::min<std::uint64_t>(bytes, cue_text_bytes_max));
      return parse_flac_cue_block(block, answer.details.sample_rate_hz);
    }
    if (type >= last_block) {
      break;
    }
    at += 4 + bytes;
  }
  return {};
}

}  // namespace hearth::home
