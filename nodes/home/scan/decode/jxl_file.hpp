#pragma once
// The container of JPEG XL, whose metadata FFmpeg does not read. Source: ISO/IEC 18181-2.

#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/decode/pixels.hpp"

#include <string>

namespace hearth::home {

/// The EXIF and XMP blocks, without a size.
[[nodiscard]] PictureHeader jxl_metadata(const ByteSource& file);
/// As much of the codestream's start as usually states the size.
[[nodiscard]] std::string jxl_codestream_head(const ByteSource& file);

}  // namespace hearth::home
