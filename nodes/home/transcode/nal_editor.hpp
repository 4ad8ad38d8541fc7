#pragma once

#include "messages/base/types.hpp"

#include <bit>
#include <cstdint>
#include <utility>

namespace hearth::transcode {

/// NalEditor reads the fields of an H.264 NAL unit and writes a new unit, with the bytes that
/// prevent start codes. `take` only reads, `put` only writes, and the other calls copy what they
/// read. Zeros follow the unit's end. A code is an Exp-Golomb code, signed or not.
class NalEditor {
 public:
  /// `unit` is not empty. Its first byte, the header, is copied.
  explicit NalEditor(BytesView unit) : in_(unit.subspan(1)), out_{unit.front()} {}

  std::uint32_t take(unsigned count) {
    std::uint32_t value = 0;
    while (count-- > 0) {
      if (in_bits_ == 0) {
        in_ = in_.subspan(in_zeros_ == 2 && !in_.empty() && in_.front() == 3 ? 1 : 0);
        is_over_ = in_.empty();
        in_byte_ = is_over_ ? 0 : in_.front();
        in_ = in_.subspan(is_over_ ? 0 : 1);
        in_zeros_ = in_byte_ == 0 ? in_zeros_ % 2 + 1 : 0;
        in_bits_ = 8;
      }
      value = value << 1U | (in_byte_ >> --in_bits_ & 1U);
    }
    return value;
  }
  std::uint32_t take_code() {
    unsigned zeros = 0;
    while (take(1) == 0 && zeros < 31) {
      ++zeros;
    }
    return (1U << zeros) - 1 + take(zeros);
  }

  std::uint32_t put(std::uint32_t value, unsigned count) {
    while (count-- > 0) {
      out_byte_ = (out_byte_ << 1U | (value >> count & 1U)) & 0xFFU;
      if (out_bits_ = (out_bits_ + 1) % 8; out_bits_ == 0) {
        out_.resize(out_.size() + (out_zeros_ == 2 && out_byte_ <= 3 ? 1 : 0), 3);
        out_.push_back(static_cast<std::uint8_t>(out_byte_));
        out_zeros_ = out_byte_ == 0 ? out_zeros_ % 2 + 1 : 0;
      }
    }
    return value;
  }
  std::uint32_t put_code(std::uint32_t value) {
    const auto zeros = static_cast<unsigned>(std::bit_width((value + 1) >> 1U));
    put(0, zeros);
    return put(value + 1, zeros + 1) - 1;
  }

  std::uint32_t bits(unsigned count) { return put(take(count), count); }
  bool flag() { return bits(1) != 0; }
  std::uint32_t code() { return put_code(take_code()); }
  void codes(unsigned count) {
    while (count-- > 0) {
      code();
    }
  }
  [[nodiscard]] bool has_more() const { return !is_over_ && (in_bits_ != 0 || !in_.empty()); }

  /// CABAC's data begins at a whole byte, after bits of one.
  void align() {
    in_bits_ = 0;
    put(0xFF, (8 - out_bits_) % 8);
  }
  /// Copies the rest, which needs no closer look once both sides are at a byte that follows no
  /// zero.
  [[nodiscard]] Bytes finish() {
    while (has_more() && in_bits_ + out_bits_ + in_zeros_ + out_zeros_ != 0) {
      bits(1);
    }
    if (out_bits_ != 0 && (out_byte_ << (8 - out_bits_) & 0xFFU) != 0) {
      put(0, 8 - out_bits_);
    }
    out_.insert(out_.end(), in_.begin(), in_.end());
    return std::move(out_);
  }

 private:
  BytesView in_;
  Bytes out_;
  bool is_over_ = false;                   ///< More was read than the unit has.
  unsigned in_byte_ = 0, in_bits_ = 0;     ///< The byte that is being read, and its unread bits.
  unsigned out_byte_ = 0, out_bits_ = 0;   ///< The byte that is being written, and its bits so far.
  unsigned in_zeros_ = 0, out_zeros_ = 0;  ///< Zero bytes in a row.
};

}  // namespace hearth::transcode
