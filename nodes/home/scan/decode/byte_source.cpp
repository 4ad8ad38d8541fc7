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
  if (offset >= size_) {
    return {};
  }
  if (file_ < 0) {
    return std::string(memory_.substr(offset, bytes));
  }
  std::string data(std::min<std::uint64_t>(bytes, size_ - offset), '\0');
  std::size_t got = 0;
  while (got < data.size()) {
    const auto taken =
        ::pread(file_, data.data() + got, data.size() - got, static_cast<off_t>(offset + got));
    if (taken <= 0) {
      break;
    }
    got += static_cast<std::size_t>(taken);
  }
  data.resize(got);
  return data;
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
