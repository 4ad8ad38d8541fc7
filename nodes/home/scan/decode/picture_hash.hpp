#pragma once

#include "nodes/home/scan/decode/byte_source.hpp"

#include <cstdint>
#include <string_view>

namespace hearth::home {

/// A hash of `orientation`, and of all that is no metadata in a file of the format "jpg", "png" or
/// "webp". It is zero for another format, and for a file whose parts do not add up.
[[nodiscard]] std::uint32_t picture_hash(const ByteSource& file, std::string_view format,
                                         int orientation);

}  // namespace hearth::home
