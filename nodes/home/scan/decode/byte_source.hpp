#pragma once

#include "messages/base/types.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace hearth::home {

/// Random access to an open file or to bytes in memory. It owns neither, and is used by one thread
/// at a time.
class ByteSource final {
 public:
  explicit ByteSource(int file);
  explicit ByteSource(std::string_view memory) : memory_(memory), size_(memory.size()) {}

  /// Returns fewer bytes at the end and after a read error.
  [[nodiscard]] std::string read(std::uint64_t offset, std::size_t bytes) const;
  /// Likewise, and returns how many bytes it has read.
  std::size_t read_into(std::uint64_t offset, std::span<char> target) const;
  [[nodiscard]] std::uint64_t size() const { return size_; }
  [[nodiscard]] int file() const { return file_; }  ///< -1 for memory.
  [[nodiscard]] std::string_view memory() const { return memory_; }

 private:
  /// Parsers make many small reads near the start and the end of a file.
  struct Window {
    std::uint64_t offset = 0;
    std::string bytes;
  };

  std::size_t read_file(std::uint64_t offset, std::span<char> target) const;

  mutable std::array<Window, 3> windows_;  ///< The last used comes first.
  int file_ = -1;
  std::string_view memory_;
  std::uint64_t size_;
};

[[nodiscard]] inline BytesView view_as_bytes(std::string_view text) {
  return {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()};
}

/// An unsigned number of `width` bytes. Bytes beyond the end count as zero.
[[nodiscard]] std::uint64_t number_at(std::string_view bytes, std::size_t at, std::size_t width,
                                      bool big_endian = true);
[[nodiscard]] bool has_at(std::string_view bytes, std::size_t at, std::string_view magic);

}  // namespace hearth::home
