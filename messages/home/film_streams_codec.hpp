#pragma once
// The sound tracks, picture subtitles and picture traits of `ItemDetails`, which share one pointer
// on the wire so that they cost other items almost nothing.

#include "messages/schema/library.codec.h"

#include <cstddef>

namespace hearth::home {

void write_film_streams(wire::ItemDetails::Builder to, const ItemDetails& from);
void read_film_streams(wire::ItemDetails::Reader from, FieldReader& in, ItemDetails& to);
/// An upper bound on the bytes that `write_film_streams` adds.
[[nodiscard]] std::size_t film_streams_bytes_max(const ItemDetails& details);

}  // namespace hearth::home
