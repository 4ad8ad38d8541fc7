#pragma once

#include "messages/base/types.hpp"

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace hearth::media {

/// ByteWriter appends the fields of a file format. A number is cut to its lowest `width` bytes.
class ByteWriter {
 public:
  explicit ByteWriter(Bytes& to) : to_(to) {}

  ByteWriter& big(std::uint64_t number, std::size_t width) {
    while (width-- > 0) {
      to_.push_back(static_cast<std::uint8_t>(number >> (8 * width)));
    }
    return *this;
  }
  ByteWriter& little(std::uint64_t number, std::size_t width) {
    for (std::size_t i = 0; i < width; ++i) {
      to_.push_back(static_cast<std::uint8_t>(number >> (8 * i)));
    }
    return *this;
  }
  ByteWriter& zeros(std::size_t count) {
    to_.resize(to_.size() + count);
    return *this;
  }
  ByteWriter& bytes(BytesView part) {
    to_.insert(to_.end(), part.begin(), part.end());
    return *this;
  }
  ByteWriter& text(std::string_view part) {
    return bytes({reinterpret_cast<const std::uint8_t*>(part.data()), part.size()});
  }

 private:
  Bytes& to_;
};

}  // namespace hearth::media
