#pragma once

#include "actors/link/prelude.hpp"

#include <cstddef>
#include <set>
#include <string>

namespace hearth::link {

/// HandshakePace limits how many handshakes of homes a server begins. Homes that return by the ten
/// thousand would otherwise take all of its time, and push each other and the clients out of the
/// room for strangers. One that is refused costs no cryptography, and calls again. It is pure.
class HandshakePace {
 public:
  static constexpr Millis window{100};
  /// A handshake takes up to a millisecond, so these leave half of the time to others. The second
  /// half of them is for sources that have had none in the window, so that a few cannot use all.
  static constexpr std::size_t homes_per_window = 50;

  /// `first`: the bytes with which a connection begins.
  [[nodiscard]] bool admits(BytesView first, const std::string& source, Instant now) {
    if (first.size() < prelude_bytes) {
      return true;
    }
    const auto prelude = decode_prelude(first.first(prelude_bytes));
    if (!prelude || prelude.value().initiator_role != Role::home) {
      return true;
    }
    if (now >= window_end_) {
      window_end_ = now + window;
      admitted_ = 0;
      sources_.clear();
    }
    if (admitted_ >= homes_per_window / (sources_.contains(source) ? 2 : 1)) {
      return false;
    }
    sources_.insert(source);
    ++admitted_;
    return true;
  }

 private:
  Instant window_end_{};
  std::size_t admitted_ = 0;
  std::set<std::string> sources_;
};

}  // namespace hearth::link
