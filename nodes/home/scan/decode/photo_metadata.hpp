#pragma once
// No linked library covers all photos. libvips 8.14 reads no EXIF dates from TIFF or JPEG XL files.
// LibRaw 0.20 reports no UTC offset. libexif takes at most 64 KiB, but a TIFF file usually has its
// directories behind the pixels. So one small reader serves all formats.

#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <string_view>

namespace hearth::home {

/// Sets a photo's capture time, caption and keywords, and returns its EXIF orientation, from 1
/// to 8. `exif` is an EXIF block, a TIFF file, or a file that has an EXIF block near its start or
/// end.
int read_photo_metadata(const ByteSource& exif, std::string_view xmp, ProbeAnswer& answer);

}  // namespace hearth::home
