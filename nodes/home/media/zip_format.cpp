#include "nodes/home/media/zip_format.hpp"

#include "nodes/home/media/byte_writer.hpp"

#include <algorithm>
#include <ctime>

namespace hearth::media {

namespace {

/// A 32-bit field with this value refers to a ZIP64 record.
constexpr std::uint64_t zip64_mark = 0xFFFF'FFFF;
constexpr std::uint64_t zip_version = 20;
constexpr std::uint64_t zip64_version = 45;
constexpr std::uint64_t made_on_unix = 0x300;

std::uint64_t dos_time(std::int64_t unix_ms) {
  constexpr std::int64_t year_1980_s = 315'532'800;
  constexpr std::int64_t year_2100_s = 4'102'444'800;
  const std::time_t seconds = std::clamp(unix_ms / 1000, year_1980_s, year_2100_s);
  std::tm utc{};
  gmtime_r(&seconds, &utc);
  const auto date = ((utc.tm_year - 80) * 16 + utc.tm_mon + 1) * 32 + utc.tm_mday;
  const auto time = (utc.tm_hour * 64 + utc.tm_min) * 32 + utc.tm_sec / 2;
  return static_cast<std::uint64_t>(date) << 16U | static_cast<std::uint64_t>(time);
}

/// The fields that the local header and the central directory share. `wide` has the numbers that
/// need 64 bits. Returns the extra field, which follows the name.
Bytes write_zip_fields(ByteWriter& out, const ZipEntry& entry, std::uint32_t crc,
                       const Bytes& wide) {
  constexpr std::uint64_t has_descriptor_and_utf8 = 0x808;
  Bytes extra;
  if (!wide.empty()) {
    ByteWriter(extra).little(1, 2).little(wide.size(), 2).bytes(wide);
  }
  const auto size = std::min(entry.size, zip64_mark);
  out.little(wide.empty() ? zip_version : zip64_version, 2).little(has_descriptor_and_utf8, 2);
  out.zeros(2).little(dos_time(entry.time_ms), 4).little(crc, 4).little(size, 4).little(size, 4);
  out.little(entry.name.size(), 2).little(extra.size(), 2);
  return extra;
}

Bytes wide_sizes(const ZipEntry& entry) {
  Bytes wide;
  if (entry.size >= zip64_mark) {
    ByteWriter(wide).little(entry.size, 8).little(entry.size, 8);
  }
  return wide;
}

std::uint64_t zip_entry_bytes(const ZipEntry& entry) {
  return zip_entry_head(entry).size() + entry.size + zip_entry_tail(entry).size();
}

}  // namespace

/// It states the sizes, without which a reader of a stream cannot find the end of a stored entry.
Bytes zip_entry_head(const ZipEntry& entry) {
  Bytes head;
  ByteWriter out(head);
  const auto extra = write_zip_fields(out.text("PK\3\4"), entry, 0, wide_sizes(entry));
  out.text(entry.name).bytes(extra);
  return head;
}

Bytes zip_entry_tail(const ZipEntry& entry) {
  const std::size_t width = entry.size >= zip64_mark ? 8 : 4;
  Bytes tail;
  ByteWriter out(tail);
  out.text("PK\7\10").little(entry.crc, 4).little(entry.size, width).little(entry.size, width);
  return tail;
}

Bytes zip_directory(const std::vector<ZipEntry>& entries) {
  constexpr std::uint64_t plain_file_mode = 0100644;
  Bytes directory;
  ByteWriter out(directory);
  std::uint64_t offset = 0;
  for (const auto& entry : entries) {
    auto wide = wide_sizes(entry);
    ByteWriter(wide).little(offset, offset >= zip64_mark ? 8 : 0);
    out.text("PK\1\2").little(made_on_unix | zip64_version, 2);
    const auto extra = write_zip_fields(out, entry, entry.crc, wide);
    out.zeros(6).little(plain_file_mode << 16U, 4).little(std::min(offset, zip64_mark), 4);
    out.text(entry.name).bytes(extra);
    offset += zip_entry_bytes(entry);
  }
  const auto size = directory.size();
  const auto count = entries.size();
  if (offset >= zip64_mark) {
    out.text("PK\6\6").little(44, 8).little(made_on_unix | zip64_version, 2);
    out.little(zip64_version, 2).zeros(8).little(count, 8).little(count, 8);
    out.little(size, 8).little(offset, 8);
    out.text("PK\6\7").zeros(4).little(offset + size, 8).little(1, 4);
  }
  out.text("PK\5\6").zeros(4).little(count, 2).little(count, 2).little(size, 4);
  out.little(std::min(offset, zip64_mark), 4).zeros(2);
  return directory;
}

std::uint64_t zip_size(const std::vector<ZipEntry>& entries) {
  std::uint64_t size = zip_directory(entries).size();
  for (const auto& entry : entries) {
    size += zip_entry_bytes(entry);
  }
  return size;
}

}  // namespace hearth::media
