#pragma once
// Names and checks the telemetry files in the object store. See docs/dev/formats/events.md.

#include "messages/base/result.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::events {

/// The prefix of every event object's key. The day follows it, so keys sort by day.
inline constexpr std::string_view key_prefix = "events/day=";
/// The most NDJSON that one object holds, before compression.
inline constexpr std::size_t object_bytes_max = std::size_t{1} << 20U;

/// The parsed key of a stored file of telemetry events, which holds numbers `first` to `last`.
struct ObjectName {
  std::string day;
  std::string region;
  std::string node;
  std::uint64_t boot = 0;
  std::uint64_t first = 0;
  std::uint64_t last = 0;
  std::string hash;  ///< The checksum of the uncompressed content, from `hash_of_lines`.

  friend bool operator==(const ObjectName&, const ObjectName&) = default;
};

/// The checksum of an object's NDJSON that goes into its key: BLAKE2b-128, in hexadecimal.
[[nodiscard]] std::string hash_of_lines(std::string_view lines);

[[nodiscard]] std::string key_of(const ObjectName& name);
/// Parses an object's key. Returns nothing unless `key_of` would produce exactly `key`.
[[nodiscard]] std::optional<ObjectName> name_in(std::string_view key);

/// Checks `lines` against the hash in `name`. Errors: `message_malformed`.
[[nodiscard]] Result<void> verify_lines(const ObjectName& name, std::string_view lines);

/// Coverage reports the gaps and overlaps in the event numbers of the stored objects.
struct Coverage {
  /// The number of events in the gaps between one node's objects, which the store has lost.
  std::uint64_t missing = 0;
  /// Two stored files hold the same telemetry event, as when a server's data folder was copied.
  bool has_overlap = false;
};

[[nodiscard]] Coverage coverage_of(std::vector<ObjectName> names);

}  // namespace hearth::events
