#pragma once

#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <cstdint>

namespace hearth::home {

/// A hash of the length and of a few encoded bytes near the end of the audio, where no tagger
/// writes. It is zero for a format whose audio has no known end.
[[nodiscard]] std::uint32_t sound_hash(const ByteSource& file, const ProbeAnswer& probed);

}  // namespace hearth::home
