#pragma once

#include "messages/base/types.hpp"

#include <cstdint>
#include <utility>

namespace hearth::link {

/// StreamMerge joins copies of one stream of bytes that arrive on several connections.
class StreamMerge {
 public:
  /// Takes the main connection's next `bytes`. Returns those that no other one has delivered.
  [[nodiscard]] BytesView from_own(BytesView bytes) {
    return from_copy(std::exchange(own_, own_ + bytes.size()), bytes);
  }

  /// Takes a copy of the stream from `offset`, and returns its new bytes: none if it leaves a gap.
  [[nodiscard]] BytesView from_copy(std::uint64_t offset, BytesView bytes) {
    if (offset > merged_ || merged_ - offset >= bytes.size()) {
      return {};
    }
    const auto fresh = bytes.subspan(merged_ - offset);
    merged_ += fresh.size();
    return fresh;
  }

 private:
  std::uint64_t merged_ = 0;
  std::uint64_t own_ = 0;
};

}  // namespace hearth::link
