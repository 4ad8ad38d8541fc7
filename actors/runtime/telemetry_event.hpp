#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace hearth {

/// TelemetryEvent is something that a server reports to the event dump
/// (docs/operating/events.md). It never holds a title, a name or an address.
struct TelemetryEvent {
  using Value = std::variant<std::int64_t, std::string>;

  std::string type;
  /// The event spool adds the fields `ts`, `region`, `role`, `node`, `boot` and `number`.
  std::vector<std::pair<std::string, Value>> fields = {};

  friend bool operator==(const TelemetryEvent&, const TelemetryEvent&) = default;
};

}  // namespace hearth
