#pragma once
// What a film's header does not tell: when its tracks really begin, pause and end.

#include "nodes/home/scan/decode/av_input.hpp"
#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/probe_answer.hpp"

namespace hearth::home {

/// Corrects the duration, removes empty sounds, and sets `has_gaps`, `ends_early`,
/// `key_frame_search_ms` and `parts`. It reads the index of an MP4 file, the whole of another small
/// file, and of a large one both ends and at most one stretch between. The parts of a program
/// stream may list their streams in different orders, so the `stream` of its tracks is then the
/// stream's id.
void survey_film(const ByteSource& file, const AvInput& film, ProbeAnswer& answer);

/// Whether the first key frames and some later ones are all IDR frames. It moves the position of
/// `film`, which must have an index.
[[nodiscard]] bool has_closed_gops(AvInput& film);

}  // namespace hearth::home
