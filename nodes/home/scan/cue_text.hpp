#pragma once
// Reads cue sheets as rippers and people write them. Pure.

#include "messages/home/cue_sheet.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

inline constexpr std::size_t cue_text_bytes_max = std::size_t{128} << 10U;

struct CueFile {
  std::string name;  ///< As the sheet states it, without folders.
  CueSheet sheet;
};

/// `content` may be in any encoding. Lines that make no sense are skipped, and so are data tracks.
/// A track belongs to the file that holds its INDEX 01. The result is tidy.
[[nodiscard]] std::vector<CueFile> parse_cue_sheet(std::string_view content);

/// Reads the CUESHEET block of a FLAC file, which has no titles.
[[nodiscard]] CueSheet parse_flac_cue_block(std::string_view block, std::uint32_t sample_rate_hz);

/// Cleans the texts, drops unknown tags, and makes numbers and frames ascend.
void tidy_cue_sheet(CueSheet& sheet);

}  // namespace hearth::home
