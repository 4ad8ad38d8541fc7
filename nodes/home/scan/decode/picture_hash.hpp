#pragma once

#include "nodes/home/scan/decode/byte_source.hpp"

#include <cstdint>
#include <string_view>

namespace hearth::home {

/// A hash of `orientation`, and of all that is no metadata in a JPEG, PNG, WebP, HEIF or AVIF file.
/// It is zero for another format, and for a file of the first three whose parts do not add up. Such
/// a HEIF or AVIF file is hashed whole.
[[nodiscard]] std::uint32_t picture_hash(const ByteSource& file, std::string_view format,
                                         int orientation);

}  // namespace hearth::home
