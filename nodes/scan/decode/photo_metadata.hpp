#pragma once
// libvips reads no EXIF from TIFF, camera raw or JPEG XL files, and libexif takes only 64 KiB.

#include "nodes/scan/decode/byte_source.hpp"
#include "nodes/scan/probe_answer.hpp"

#include <string_view>

namespace hearth::home {

/// Sets a photo's capture time and keywords, and returns its EXIF orientation, from 1 to 8.
/// `exif` is an EXIF block, a TIFF file, or a file that has an EXIF block near its start or end.
int read_photo_metadata(const ByteSource& exif, std::string_view xmp, ProbeAnswer& answer);

}  // namespace hearth::home
