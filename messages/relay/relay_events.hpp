#pragma once
// The events of a super-peer's own stream.

#include "messages/directory/usage_messages.hpp"

#include <cstdint>
#include <variant>

namespace hearth::relay {

/// The process has begun epoch `epoch`: the first record of every start, written again when its
/// operator says that it drains, or no longer. Also the stream's snapshot.
struct EpochBegun {
  std::uint64_t epoch = 0;
  bool draining = false;
  friend bool operator==(const EpochBegun&, const EpochBegun&) = default;
};

/// A bill is written whenever it has grown, as record and as row.
using RelayEvent = std::variant<directory::UsageBill, EpochBegun>;

}  // namespace hearth::relay
