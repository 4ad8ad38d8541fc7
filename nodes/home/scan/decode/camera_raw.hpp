#pragma once
// Camera raw files, by LibRaw. Read as TIFF, they would show only a small preview.

#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/decode/pixels.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <string>

namespace hearth::home {

[[nodiscard]] ProbeAnswer probe_camera_raw(const ByteSource& file);
/// Uses the camera's own preview. Without one, it develops the sensor data at half size.
[[nodiscard]] Bytes camera_raw_jpeg(const ByteSource& file, PictureSize box);

struct EmbeddedJpeg {
  PictureSize size = {};
  std::string bytes = {};  ///< With all that follows it in the file. Empty: there is none.
};

/// For a RAW file that LibRaw cannot decode. Its orientation is that of the RAW file.
[[nodiscard]] EmbeddedJpeg largest_embedded_jpeg(const ByteSource& file);

}  // namespace hearth::home
