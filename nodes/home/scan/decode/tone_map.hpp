#pragma once

#include "messages/base/types.hpp"
#include "messages/home/film_streams.hpp"

namespace hearth::home {

/// Turns HDR pixels with the primaries of BT.2020 into SDR with those of BT.709. Both are RGBA:
/// `deep` has 16 bits for each component, little-endian, and `pixels` has 8.
void append_tone_mapped(BytesView deep, Transfer transfer, Bytes& pixels);

}  // namespace hearth::home
