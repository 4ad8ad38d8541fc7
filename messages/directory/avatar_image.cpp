#include "messages/directory/avatar_image.hpp"

#include "messages/directory/avatar_messages.hpp"
#include "messages/seal/digest.hpp"
#include "messages/seal/random.hpp"

#include <algorithm>
#include <span>

namespace hearth::directory {
namespace {

// The markers of ITU-T T.81, table B.1. Each follows a byte 0xFF.
constexpr std::uint8_t marker_prefix = 0xFF;
constexpr std::uint8_t baseline_frame = 0xC0;
constexpr std::uint8_t huffman_tables = 0xC4;
constexpr std::uint8_t first_restart = 0xD0;
constexpr std::uint8_t last_restart = 0xD7;
constexpr std::uint8_t start_of_image = 0xD8;
constexpr std::uint8_t end_of_image = 0xD9;
constexpr std::uint8_t start_of_scan = 0xDA;
constexpr std::uint8_t quantization_tables = 0xDB;
constexpr std::uint8_t restart_interval = 0xDD;
constexpr std::uint8_t jfif_header = 0xE0;

constexpr std::size_t avatar_hash_bytes = 16;

std::size_t big_endian_16(BytesView bytes, std::size_t at) {
  return (std::size_t{bytes[at]} << 8U) | bytes[at + 1];
}

bool is_small_frame(BytesView frame) {
  const auto is_side = [](std::size_t pixels) { return pixels > 0 && pixels <= avatar_pixels_max; };
  return frame.size() >= 6 && frame[0] == 8 && is_side(big_endian_16(frame, 1)) &&
         is_side(big_endian_16(frame, 3)) && (frame[5] == 1 || frame[5] == 3);
}

/// Exactly 14 bytes leave no room for a thumbnail.
bool is_bare_jfif(BytesView header) {
  return header.size() == 14 && std::equal(header.begin(), header.begin() + 5, "JFIF");
}

/// Whether `data` is entropy-coded data whose first real marker ends both it and the image.
bool is_last_scan(BytesView data) {
  for (std::size_t at = 0; at + 1 < data.size(); ++at) {
    const auto next = data[at + 1];
    if (data[at] == marker_prefix && next != 0 && (next < first_restart || next > last_restart)) {
      return next == end_of_image && at + 2 == data.size();
    }
  }
  return false;
}

bool is_bare_jpeg(BytesView rest) {
  if (rest.size() < 2 || rest[0] != marker_prefix || rest[1] != start_of_image) {
    return false;
  }
  rest = rest.subspan(2);
  bool has_frame = false;
  while (rest.size() >= 4 && rest[0] == marker_prefix) {
    const auto marker = rest[1];
    const auto length = big_endian_16(rest, 2);  // It counts its own two bytes.
    if (length < 2 || length > rest.size() - 2) {
      return false;
    }
    const auto segment = rest.subspan(4, length - 2);
    rest = rest.subspan(2 + length);
    if (marker == start_of_scan) {
      return has_frame && is_last_scan(rest);
    }
    const bool is_frame = marker == baseline_frame && !has_frame && is_small_frame(segment);
    const bool is_table =
        marker == huffman_tables || marker == quantization_tables || marker == restart_interval;
    if (!is_frame && !is_table && !(marker == jfif_header && is_bare_jfif(segment))) {
      return false;
    }
    has_frame = has_frame || is_frame;
  }
  return false;
}

BlobId with_hash_of(BytesView image, BlobId id) {
  seal::digest_into(std::span(id.bytes).last(avatar_hash_bytes), image);
  return id;
}

}  // namespace

Result<void> check_avatar(BytesView image) {
  if (image.size() > avatar_bytes_max || !is_bare_jpeg(image)) {
    return Error{ErrorCode::value_invalid,
                 "an avatar is a baseline JPEG of at most 256 by 256 pixels and 56 KiB, without "
                 "metadata"};
  }
  return {};
}

BlobId new_avatar_id(BytesView image) {
  return with_hash_of(image, seal::random_id<BlobId>());
}

bool is_avatar_with_id(BytesView image, const BlobId& id) {
  return with_hash_of(image, id) == id && check_avatar(image).ok();
}

}  // namespace hearth::directory
