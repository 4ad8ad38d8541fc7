#pragma once
// Pictures that FFmpeg decodes: frames of films, and the formats that libvips does not load.

#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/decode/pixels.hpp"

#include <string_view>

namespace hearth::home {

/// The size of a picture in the format of `extension`, or zero.
[[nodiscard]] PictureSize still_size(const ByteSource& picture, std::string_view extension);
[[nodiscard]] Pixels decode_still(const ByteSource& picture, std::string_view extension,
                                  PictureSize box);

/// A frame from a tenth of the way into a film, or a later one if that is blank.
[[nodiscard]] Bytes film_jpeg(const ByteSource& film, PictureSize box);

}  // namespace hearth::home
