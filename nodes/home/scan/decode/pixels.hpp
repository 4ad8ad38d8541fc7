#pragma once
// Everything that the prober does with libvips.

#include "nodes/home/scan/decode/byte_source.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace hearth::home {

struct PictureSize {
  std::uint32_t width = 0;
  std::uint32_t height = 0;

  [[nodiscard]] std::uint64_t pixels() const { return std::uint64_t{width} * height; }
  /// The size after an EXIF orientation is applied or undone.
  [[nodiscard]] PictureSize oriented(int orientation) const {
    return orientation >= 5 ? PictureSize{height, width} : *this;
  }
};

/// A decoded picture with one byte per band. `data` is empty if decoding failed.
struct Pixels {
  PictureSize size = {};
  int bands = 4;  ///< Grey, RGB or RGBA.
  Bytes data = {};
  Bytes profile = {};  ///< ICC. Empty: the colours are sRGB.
};

struct PictureHeader {
  PictureSize size;
  std::string exif;
  std::string xmp;
  int orientation = 1;
};

/// The folder from which libvips was loaded. It must stay readable for HEIF and AVIF.
[[nodiscard]] std::string vips_library_folder();
/// Loads now what the first picture would load, for a process that will be unable to open files.
void load_picture_modules();

/// Reads JPEG, PNG, GIF, WebP, TIFF, HEIF, AVIF and Radiance. All other loaders are blocked.
[[nodiscard]] std::optional<PictureHeader> read_picture_header(const ByteSource& picture);

/// An upright sRGB JPEG without metadata that fits into `box`. Nothing is enlarged, and
/// transparency becomes white, or dark grey around a white shape. It is made from the whole
/// picture, and is empty after an error.
[[nodiscard]] Bytes shrink_to_jpeg(const ByteSource& picture, int orientation, PictureSize box);
[[nodiscard]] Bytes shrink_to_jpeg(const Pixels& pixels, int orientation, PictureSize box);

}  // namespace hearth::home
