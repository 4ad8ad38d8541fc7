#pragma once
// Integers of fixed layouts: little-endian, without padding, at any alignment.

#include <boost/endian/conversion.hpp>
#include <cstdint>

namespace hearth {

/// Writes `sizeof(Int)` bytes at `at`.
template <class Int>
void put_le(std::uint8_t* at, Int value) {
  boost::endian::endian_store<Int, sizeof(Int), boost::endian::order::little>(at, value);
}

/// Reads `sizeof(Int)` bytes at `at`.
template <class Int>
[[nodiscard]] Int get_le(const std::uint8_t* at) {
  return boost::endian::endian_load<Int, sizeof(Int), boost::endian::order::little>(at);
}

}  // namespace hearth
