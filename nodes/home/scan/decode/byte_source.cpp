#include "nodes/home/scan/decode/byte_source.hpp"

#include <algorithm>
#include <sys/stat.h>
#include <unistd.h>

namespace hearth::home {

ByteSource::ByteSource(int file) : file_(file), size_(0) {
  if (struct stat status{}; ::fstat(file, &status) == 0) {
    size_ = static_cast<std::uint64_t>(status.st_size);
  }
}

std::string ByteSource::read(std::uint64_t offset, std::size_t bytes) const {
  std::string data(offset >= size_ ? 0 : std::min<std::uint64_t>(bytes, size_ - offset), '\0');
  data.resize(read_into(offset, data));
  return data;
}

std::size_t ByteSource::read_into(std::uint64_t offset, std::span<char> target) const {
  constexpr std::uint64_t window_bytes = 4096;
  if (offset >= size_ || target.empty()) {
    return 0;
  }
  const auto bytes = std::min<std::uint64_t>(target.size(), size_ - offset);
  if (file_ < 0) {
    return memory_.copy(target.data(), bytes, offset);
  }
  if (bytes > window_bytes) {
    return read_file(offset, target.first(bytes));
  }
  auto* window = std::ranges::find_if(windows_, [&](const Window& each) {
    return each.offset <= offset && offset + bytes <= each.offset + each.bytes.size();
  });
  if (window == windows_.end()) {
    window = &windows_.back();
    window->offset = std::min(offset, size_ - std::min(size_, window_bytes));
    window->bytes.resize(std::min(window_bytes, size_));
    window->bytes.resize(read_file(window->offset, window->bytes));
  }
  std::rotate(windows_.begin(), window, window + 1);
  const std::string_view held = windows_.front().bytes;
  return held.copy(target.data(), bytes, std::min(offset - windows_.front().offset, held.size()));
}

std::size_t ByteSource::read_file(std::uint64_t offset, std::span<char> target) const {
  std::size_t got = 0;
  while (got < target.size()) {
    const auto taken =
        ::pread(file_, target.data() + got, target.size() - got, static_cast<off_t>(offset + got));
    if (taken <= 0) {
      break;
    }
    got += static_cast<std::size_t>(taken);
  }
  return got;
}

std::uint64_t number_at(std::string_view bytes, std::size_t at, std::size_t width,
                        bool big_endian) {
  std::uint64_t value = 0;
  for (std::size_t i = 0; i < width; ++i) {
    const auto index = at + (big_endian ? i : width - 1 - i);
    value = value << 8U | (index < bytes.size() ? static_cast<std::uint8_t>(bytes[index]) : 0U);
  }
  return value;
}

bool has_at(std::string_view bytes, std::size_t at, std::string_view magic) {
  return at <= bytes.size() && bytes.substr(at).starts_with(magic);
}

}  // namespace hearth::home
