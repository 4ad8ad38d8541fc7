#pragma once

#include "messages/base/types.hpp"

#include <cstdint>
#include <utility>

namespace hearth::link {

/// StreamMerge joins copies of one stream of bytes that arrive on several connections.
class StreamMerge {
 public:
  /// Takes the next `bytes` of the session's own connection, and returns the part not yet seen.
  [[nodiscard]] BytesView from_own(BytesView bytes) {
    return from_copy(std::exchange(own_, own_ + bytes.size()), bytes);
  }

  /// Returns the part not yet seen of `bytes`, which begin at `offset`, or nothing after a gap.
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
