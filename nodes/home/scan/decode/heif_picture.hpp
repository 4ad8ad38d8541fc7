#pragma once
// Decodes HEIF and AVIF pictures with libavcodec. The results are those of `shrink_to_jpeg`.

#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/decode/pixels.hpp"

namespace hearth::home {

/// It is made from the whole picture, and is empty if that has no `HeifLayout`.
[[nodiscard]] Bytes heif_jpeg(const ByteSource& file, PictureSize box);
/// Empty if the file has no preview that has the picture's shape, fills `box` and can be decoded.
[[nodiscard]] Bytes heif_preview_jpeg(const ByteSource& file, PictureSize box);

}  // namespace hearth::home
