#include "nodes/home/scan/decode/picture_hash.hpp"

#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/decode/heif_file.hpp"

#include <algorithm>
#include <optional>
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

/// Mixes `range` into `hash`. Returns false if the file does not have all of it.
bool hash_range(const ByteSource& file, FileRange range, std::uint64_t& hash) {
  constexpr std::uint64_t block_bytes = 1U << 20U;
  for (std::uint64_t done = 0; done < range.bytes; done += block_bytes) {
    const auto wanted = std::min(block_bytes, range.bytes - done);
    const auto block = file.read(range.at + done, wanted);
    if (block.size() != wanted) {
      return false;
    }
    hash = ::XXH3_64bits_withSeed(block.data(), block.size(), hash);
  }
  return true;
}

/// Adds up the hashes of the items, except for the Exif, XMP and makers' items. The sum does not
/// depend on their order.
std::optional<std::uint64_t> heif_items_hash(const ByteSource& file, const HeifFile& heif) {
  std::uint64_t sum = 0;
  auto bytes_left = file.size();  // Extents that overlap must not multiply the work.
  for (const auto& [id, item] : heif.items()) {
    const bool is_metadata = item.type == "uri " || is_one_of(item.type, "Exif mime");
    std::uint64_t hash = 0;
    for (const auto& extent : item.extents) {
      if (extent.bytes == 0 || extent.bytes > bytes_left ||
          (!is_metadata && !hash_range(file, extent, hash))) {
        return std::nullopt;
      }
      bytes_left -= extent.bytes;
    }
    sum += hash;
  }
  return sum == 0 ? std::nullopt : std::optional(sum);
}

/// Hashes the pictures of a HEIF file, which of them is the primary one, their properties, such as
/// the turn and the crop, and an appended video. Nothing: the file has no pictures that add up.
std::optional<std::uint64_t> heif_hash(const ByteSource& file) {
  std::uint64_t hash = 0;
  for (const auto& [type, body] : boxes_in(file, {0, file.size()})) {
    if (!is_one_of(type, "ftyp meta mdat free skip uuid") && !hash_range(file, body, hash)) {
      return std::nullopt;
    }
  }
  const HeifFile heif(file);
  if (!hash_range(file, body_of(heif.meta(), "pitm"), hash) ||
      !hash_range(file, body_of(heif.meta(), "iprp"), hash)) {
    return std::nullopt;
  }
  return heif_items_hash(file, heif).transform([hash](auto items) { return hash + items; });
}

}  // namespace

std::uint32_t picture_hash(const ByteSource& file, std::string_view format, int orientation) {
  constexpr std::uint64_t head_bytes = 8;
  if (is_one_of(format, "heic heif hif avif")) {
    auto hash = heif_hash(file);
    const bool is_read = hash || hash_range(file, {0, file.size()}, hash.emplace());
    return is_read ? std::max(static_cast<std::uint32_t>(*hash), 1U) : 0;
  }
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
    if (part.bytes == 0 || part.bytes > file.size() - at ||
        (!part.is_metadata && !hash_range(file, {at, part.bytes}, hash))) {
      return 0;
    }
    at += part.bytes;
  }
  return std::max(static_cast<std::uint32_t>(hash), 1U);
}

}  // namespace hearth::home
