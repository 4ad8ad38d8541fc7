#pragma once
// The boxes of which MP4, HEIF and JPEG XL files are made. Source: ISO/IEC 14496-12, 4.2.

#include "nodes/home/scan/decode/byte_source.hpp"

#include <algorithm>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

struct FileRange {
  std::uint64_t at = 0;
  std::uint64_t bytes = 0;

  [[nodiscard]] FileRange after(std::uint64_t skipped) const {
    return {at + skipped, bytes - std::min(bytes, skipped)};
  }
};

struct FileBox {
  std::string type;
  FileRange body;
};

/// The version and the flags with which the body of a "full box" begins.
inline constexpr std::uint64_t box_version_bytes = 4;
/// Real metadata is far smaller, even with a depth map in its XMP.
inline constexpr std::uint64_t box_bytes_max = 4U << 20U;

/// Lists the boxes in `range`, up to the first malformed one.
[[nodiscard]] std::vector<FileBox> boxes_in(const ByteSource& file, FileRange range);
/// The body of the first box of this type. It has no bytes if there is none.
[[nodiscard]] FileRange body_of(std::span<const FileBox> boxes, std::string_view type);
/// Likewise of a nested box. `path` has the types from the outside in, separated by spaces.
[[nodiscard]] FileRange body_at(const ByteSource& file, FileRange range, std::string_view path);
/// The first `box_bytes_max` of `range`.
[[nodiscard]] std::string read_body(const ByteSource& file, FileRange range);

/// HEIF and JPEG XL put the distance to the TIFF header before an EXIF block. This removes it.
[[nodiscard]] std::string exif_in_box(std::string_view body);

}  // namespace hearth::home
