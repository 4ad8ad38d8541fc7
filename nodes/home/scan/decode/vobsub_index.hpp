#pragma once

#include "nodes/home/scan/probe_answer.hpp"

#include <string_view>

namespace hearth::home {

/// Lists the tracks of a VobSub's IDX file as `picture_subtitles`. Their `stream` is FFmpeg's id.
[[nodiscard]] ProbeAnswer parse_vobsub_index(std::string_view content);

}  // namespace hearth::home
