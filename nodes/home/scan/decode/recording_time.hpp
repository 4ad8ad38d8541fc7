#pragma once

#include "nodes/home/scan/decode/av_input.hpp"
#include "nodes/home/scan/probe_answer.hpp"

namespace hearth::home {

/// Sets when a video was recorded. `key_frame` is the result of `first_key_frame`.
void take_recording_time(const ByteSource& file, const AvInput& film, const AVPacket* key_frame,
                         ProbeAnswer& answer);

}  // namespace hearth::home
