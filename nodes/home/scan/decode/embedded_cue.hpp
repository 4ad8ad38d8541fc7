#pragma once

#include "messages/home/cue_sheet.hpp"
#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <string_view>

namespace hearth::home {

/// The sheet in a CUESHEET tag, or else in the CUESHEET block of a FLAC file. Only a file of ten
/// minutes or more is searched for that block, so that songs cost no further read.
[[nodiscard]] CueSheet embedded_cue_sheet(const ByteSource& file, const ProbeAnswer& answer,
                                          std::string_view tag);

}  // namespace hearth::home
