#pragma once
// One event as a line of NDJSON. docs/dev/formats/events.md has the format.

#include "actors/runtime/telemetry_event.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <string>

namespace hearth::events {

struct Source {
  std::string node;  ///< A prefix of the server's node id.
  std::string role;
  std::string region;
};

/// Stamp holds the time and the sequence number that the spool assigns to an accepted event.
struct Stamp {
  WallTime at;
  std::uint64_t boot = 0;
  std::uint64_t number = 0;
};

/// The UTC day of `time`, such as "2026-12-25".
[[nodiscard]] std::string day_of(WallTime time);

/// Returns a JSON object and a line feed. Strings are cut to 64 bytes, and every byte other than
/// letters, digits, '.', '-' and '_' becomes '_'.
[[nodiscard]] std::string line_of(const TelemetryEvent& event, const Source& source,
                                  const Stamp& stamp);

}  // namespace hearth::events
