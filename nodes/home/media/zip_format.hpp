#pragma once
// A ZIP archive that is written in one pass, without compression (PKWARE's APPNOTE 6.3).

#include "messages/base/types.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::media {

struct ZipEntry {
  std::string name = {};  ///< UTF-8, with '/' after each folder.
  std::uint64_t size = 0;
  std::int64_t time_ms = 0;  ///< Unix time.
  std::uint32_t crc = 0;     ///< It affects the size of no record.
};

/// What comes before the entry's bytes. It does not need the checksum.
[[nodiscard]] Bytes zip_entry_head(const ZipEntry& entry);
/// What comes after them.
[[nodiscard]] Bytes zip_entry_tail(const ZipEntry& entry);
/// What comes after the last entry. Precondition: there are fewer than 65,535.
[[nodiscard]] Bytes zip_directory(const std::vector<ZipEntry>& entries);
[[nodiscard]] std::uint64_t zip_size(const std::vector<ZipEntry>& entries);

}  // namespace hearth::media
