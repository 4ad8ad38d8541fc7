#include "nodes/home/scan/decode/short_id3.hpp"

#include "nodes/home/scan/decode/audio_frames.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <algorithm>
#include <string_view>

namespace hearth::home {

namespace {

constexpr std::uint64_t id3_header_bytes = 10;  ///< Of the tag, and of each frame.
constexpr std::uint64_t kept_picture_bytes = 1024;

/// A size has four bytes, of which each holds `bits` bits.
void put_id3_size(std::string& header, std::size_t at, std::uint64_t size, unsigned bits) {
  for (std::size_t i = 4; i-- > 0; size >>= bits) {
    header[at + i] = static_cast<char>(size & ((1U << bits) - 1));
  }
}

}  // namespace

ShortId3 read_short_id3(const ByteSource& file) {
  const auto end = id3v2_bytes(file, 0);
  ShortId3 found{file.read(0, id3_header_bytes)};
  const auto version = number_at(found.tag, 3, 1);
  if (end == 0 || end > std::min<std::uint64_t>(file.size(), art_bytes_max) ||
      (version != 3 && version != 4) || number_at(found.tag, 5, 1) != 0) {
    return {};
  }
  const unsigned bits = version == 4 ? 7 : 8;
  for (auto at = id3_header_bytes; at + id3_header_bytes <= end;) {
    auto header = file.read(at, id3_header_bytes);
    if (number_at(header, 0, 8) == 0) {
      break;
    }
    std::uint64_t size = 0;
    bool is_valid = header.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789") >= 4;
    for (std::size_t i = 4; i < 8; ++i) {
      size = size << bits | number_at(header, i, 1);
      is_valid = is_valid && number_at(header, i, 1) >> bits == 0;
    }
    at += id3_header_bytes;
    if (!is_valid || size > end - at || header.size() < id3_header_bytes) {
      return {};
    }
    const bool is_plain_picture = header.starts_with("APIC") && header.back() == '\0';
    const auto kept = is_plain_picture ? std::min(size, kept_picture_bytes) : size;
    put_id3_size(header, 4, kept, bits);
    found.tag.append(header).append(file.read(at, kept));
    found.left_out_bytes += size - kept;
    at += size;
  }
  put_id3_size(found.tag, 6, found.tag.size() - id3_header_bytes, 7);
  return found;
}

}  // namespace hearth::home
