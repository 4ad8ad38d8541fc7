#pragma once
// One event as a line of NDJSON. docs/dev/formats/events.md has the format.

#include "actors/runtime/telemetry_event.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <string>

namespace hearth::events {

/// Source names the server that emits events.
struct Source {
  std::string node;  ///< The start of its id.
  std::string role;
  std::string region;
};

/// Stamp is what the spool gives to an event when it accepts it.
struct Stamp {
  WallTime at;
  std::uint64_t boot = 0;
  std::uint64_t number = 0;
};

/// The UTC day of `time`, such as "2026-12-25".
[[nodiscard]] std::string day_of(WallTime time);

/// A JSON object and a line feed. Texts are identifiers: they are cut to 64 bytes, and every byte
/// but letters, digits, '.', '-' and '_' becomes '_'.
[[nodiscard]] std::string line_of(const TelemetryEvent& event, const Source& source,
                                  const Stamp& stamp);

}  // namespace hearth::events
