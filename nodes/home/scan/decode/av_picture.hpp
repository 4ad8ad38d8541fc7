#pragma once
// Pictures that FFmpeg decodes: frames of films, and the formats that libvips does not load.

#include "nodes/home/scan/decode/av_input.hpp"
#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/decode/pixels.hpp"

#include <string>
#include <string_view>

namespace hearth::home {

/// Gives a decoder a whole picture. Returns false if `bytes` is empty or refused.
bool send_still(AVCodecContext& decoder, std::string bytes);
/// Scales to square pixels within `box`. The result is sRGB unless it has an ICC profile.
[[nodiscard]] Pixels to_pixels(const AVFrame& frame, AVRational pixel_aspect, PictureSize box);

/// The size of a picture in the format of `extension`, or zero.
[[nodiscard]] PictureSize still_size(const ByteSource& picture, std::string_view extension);
[[nodiscard]] Pixels decode_still(const ByteSource& picture, std::string_view extension,
                                  PictureSize box);

/// A frame from a tenth of the way into a film, or a later one if that is blank.
[[nodiscard]] Bytes film_jpeg(const ByteSource& film, PictureSize box);

}  // namespace hearth::home
