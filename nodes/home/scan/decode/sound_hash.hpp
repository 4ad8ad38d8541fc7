#pragma once

#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <cstdint>
#include <utility>

namespace hearth::home {

/// The `sound` and the `proof` of a `CatalogueEntry`. The sound is a hash of the length and of a
/// few encoded bytes near the end of the audio, where no tagger writes. If those are silence, the
/// proof is made of earlier ones, and is zero if it finds none. Otherwise both are equal. They are
/// zero for a format whose audio has no known end.
[[nodiscard]] std::pair<std::uint32_t, std::uint32_t> sound_hashes(const ByteSource& file,
                                                                   const ProbeAnswer& probed);

}  // namespace hearth::home
