#pragma once

#include "nodes/home/scan/decode/byte_source.hpp"

#include <cstdint>
#include <string>

namespace hearth::home {

struct ShortId3 {
  std::string tag;  ///< Empty: the tag is not plain ID3v2.3 or 2.4, or is damaged.
  std::uint64_t left_out_bytes = 0;
};

/// The ID3v2 tag at the start of `file`, without its padding and with only the first kilobyte of
/// each picture. Those are most of a tag, and a scan needs only their types.
[[nodiscard]] ShortId3 read_short_id3(const ByteSource& file);

}  // namespace hearth::home
