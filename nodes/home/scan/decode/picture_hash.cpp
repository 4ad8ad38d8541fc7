#include "nodes/home/scan/decode/picture_hash.hpp"

#include "nodes/home/scan/decode/ascii.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>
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

struct HashedRange {
  std::uint64_t at = 0;
  std::uint64_t bytes = 0;
};

/// Mixes `range` into `hash`. Returns false if the file does not have all of it.
bool hash_range(const ByteSource& file, HashedRange range, std::uint64_t& hash) {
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

/// Lists the type and the body of the boxes in `range`, up to the first malformed one. Source:
/// ISO/IEC 14496-12, 4.2.
std::vector<std::pair<std::string, HashedRange>> heif_boxes(const ByteSource& file,
                                                            HashedRange range) {
  constexpr std::size_t boxes_max = 65'536;
  std::vector<std::pair<std::string, HashedRange>> boxes;
  while (range.bytes >= 8 && boxes.size() < boxes_max) {
    const auto head = file.read(range.at, 16);
    const auto stated = number_at(head, 0, 4);
    const std::uint64_t head_bytes = stated == 1 ? 16 : 8;
    const auto long_size = stated == 0 ? range.bytes : number_at(head, 8, 8);
    const auto size = stated > 1 ? stated : long_size;
    if (head.size() < head_bytes || size < head_bytes || size > range.bytes) {
      break;
    }
    boxes.emplace_back(head.substr(4, 4), HashedRange{range.at + head_bytes, size - head_bytes});
    range = {range.at + size, range.bytes - size};
  }
  return boxes;
}

/// Returns the ids of the Exif, XMP and makers' items that the body of an `iinf` box lists.
std::set<std::uint64_t> heif_metadata_items(const ByteSource& file, HashedRange iinf) {
  const std::uint64_t head_bytes = number_at(file.read(iinf.at, 1), 0, 1) == 0 ? 6 : 8;
  std::set<std::uint64_t> ids;
  for (const auto& [type, body] :
       heif_boxes(file, {iinf.at + head_bytes, iinf.bytes - std::min(iinf.bytes, head_bytes)})) {
    const auto entry = file.read(body.at, 16);
    const std::size_t id_bytes = number_at(entry, 0, 1) == 3 ? 4 : 2;
    const auto is_of_type = [&](std::string_view name) {
      return has_at(entry, 6 + id_bytes, name);
    };
    if (is_of_type("Exif") || is_of_type("mime") || is_of_type("uri ")) {
      ids.insert(number_at(entry, 4, id_bytes));
    }
  }
  return ids;
}

/// Adds up the hashes of the items that the body `iloc` locates, except for those in `metadata`.
/// The sum does not depend on their order. Source: ISO/IEC 14496-12, 8.11.3.
std::optional<std::uint64_t> heif_items_hash(const ByteSource& file, std::string_view iloc,
                                             std::uint64_t idat_at,
                                             const std::set<std::uint64_t>& metadata) {
  std::size_t at = 0;
  const auto take = [&](std::size_t bytes) {
    return number_at(iloc, (at += bytes) - bytes, bytes);
  };
  const auto version = take(4) >> 24U;
  const auto sizes = take(2);
  const std::size_t offset_bytes = sizes >> 12U;
  const std::size_t length_bytes = (sizes >> 8U) & 15U;
  const std::size_t base_bytes = (sizes >> 4U) & 15U;
  const std::size_t index_bytes = version == 0 ? 0 : sizes & 15U;
  const std::size_t id_bytes = version < 2 ? 2 : 4;
  std::uint64_t sum = 0;
  auto bytes_left = file.size();  // Extents that overlap must not multiply the work.
  for (auto items = take(id_bytes); items > 0 && at < iloc.size(); --items) {
    const bool is_metadata = metadata.contains(take(id_bytes));
    const bool is_in_idat = version != 0 && (take(2) & 15U) == 1;
    at += 2;  // The index of the data reference.
    const auto base = take(base_bytes) + (is_in_idat ? idat_at : 0);
    std::uint64_t hash = 0;
    for (auto extents = take(2); extents > 0; --extents) {
      at += index_bytes;
      const HashedRange extent{base + take(offset_bytes), take(length_bytes)};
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
  constexpr std::uint64_t iloc_bytes_max = 1U << 20U;
  constexpr std::uint64_t version_bytes = 4;
  auto boxes = heif_boxes(file, {0, file.size()});
  const auto body_of = [&boxes](std::string_view type) {
    const auto found = std::ranges::find(boxes, type, [](const auto& box) { return box.first; });
    return found == boxes.end() ? HashedRange{} : found->second;
  };
  std::uint64_t hash = 0;
  for (const auto& [type, body] : boxes) {
    if (!is_one_of(type, "ftyp meta mdat free skip uuid") && !hash_range(file, body, hash)) {
      return std::nullopt;
    }
  }
  const auto meta = body_of("meta");
  boxes =
      heif_boxes(file, {meta.at + version_bytes, meta.bytes - std::min(meta.bytes, version_bytes)});
  const auto iloc = body_of("iloc");
  if (iloc.bytes > iloc_bytes_max || !hash_range(file, body_of("pitm"), hash) ||
      !hash_range(file, body_of("iprp"), hash)) {
    return std::nullopt;
  }
  return heif_items_hash(file, file.read(iloc.at, iloc.bytes), body_of("idat").at,
                         heif_metadata_items(file, body_of("iinf")))
      .transform([hash](std::uint64_t items) { return hash + items; });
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
