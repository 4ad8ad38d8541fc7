#pragma once
// What the library shows to the machine that it is part of, and to that machine's node.

#include "actors/library/catalogue/scan_ports.hpp"
#include "actors/library/lists/index_port.hpp"
#include "messages/base/ids.hpp"
#include "messages/home/item.hpp"

#include <cstdint>

namespace hearth::home {

struct LibraryLimits {
  /// The log is trimmed after so many events.
  std::uint64_t snapshot_after = 20'000;
  IndexPort index = {};
};

/// A change of personal data that services outside of the machine follow. It is durable.
struct PersonalNotice {
  enum class Kind : std::uint8_t { played, erased };
  Kind kind = Kind::played;
  AccountId account = {};  ///< Zero: the home's owner.
  Item item = {};          ///< What was played. Imported history is not told.
  std::int64_t at_ms = 0;  ///< When it was counted, or when it began.
  bool is_beginning = false;
};

}  // namespace hearth::home
