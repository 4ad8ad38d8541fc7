#include "nodes/home/scan/decode/picture_hash.hpp"

#include "nodes/home/scan/decode/ascii.hpp"

#include <algorithm>
#include <xxhash.h>

namespace hearth::home {

namespace {

/// A segment of a JPEG file or a chunk of the others, with its header. No bytes: it is malformed.
struct PicturePart {
  std::uint64_t bytes = 0;
  bool is_metadata = false;
};

/// Source: ITU-T T.81, B.1.1. The first scan counts up to the end of the file, so the video of a
/// motion photo is hashed too.
PicturePart jpeg_part(std::string_view head, std::uint64_t rest) {
  enum Marker : std::uint8_t { scan = 0xDA, first_app = 0xE0, last_app = 0xEF, comment = 0xFE };
  const auto marker = number_at(head, 1, 1);
  if (!head.starts_with('\xFF')) {
    return {};
  }
  if (marker == scan) {
    return {rest};
  }
  return {2 + number_at(head, 2, 2),
          marker == comment || (marker >= first_app && marker <= last_app)};
}

/// Source: PNG, 5.3.
PicturePart png_part(std::string_view head, std::uint64_t /*rest*/) {
  return {12 + number_at(head, 0, 4),
          is_one_of(head.substr(4), "tEXt zTXt iTXt eXIf tIME iCCP pHYs")};
}

/// Source: WebP's container. VP8X says which of the others are there, and repeats the size.
PicturePart webp_part(std::string_view head, std::uint64_t /*rest*/) {
  const auto size = number_at(head, 4, 4, false);
  return {8 + size + size % 2,
          has_at(head, 0, "XMP ") || is_one_of(head.substr(0, 4), "EXIF ICCP VP8X")};
}

}  // namespace

std::uint32_t picture_hash(const ByteSource& file, std::string_view format, int orientation) {
  constexpr std::uint64_t head_bytes = 8;
  constexpr std::uint64_t block_bytes = 1U << 20U;
  if (!is_one_of(format, "jpg png webp")) {
    return 0;
  }
  auto* part_of = webp_part;
  std::uint64_t at = 12;  // After the file's signature.
  if (format != "webp") {
    part_of = format == "jpg" ? jpeg_part : png_part;
    at = format == "jpg" ? 2 : 8;
  }
  auto hash = static_cast<std::uint64_t>(orientation);
  while (at < file.size()) {
    const auto head = file.read(at, head_bytes);
    const auto part = head.size() == head_bytes ? part_of(head, file.size() - at) : PicturePart{};
    if (part.bytes == 0 || part.bytes > file.size() - at) {
      return 0;
    }
    const auto end = at + part.bytes;
    for (; at < end && !part.is_metadata; at += block_bytes) {
      const auto block = file.read(at, std::min(block_bytes, end - at));
      if (block.size() != std::min(block_bytes, end - at)) {
        return 0;
      }
      hash = ::XXH3_64bits_withSeed(block.data(), block.size(), hash);
    }
    at = end;
  }
  return std::max(static_cast<std::uint32_t>(hash), 1U);
}

}  // namespace hearth::home
