#pragma once

#include "messages/base/types.hpp"
#include "sim/drill/nodes.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hearth::drill {

/// ServerLoad is the most that a simulated run asked of the servers, sampled once a second.
struct ServerLoad {
  std::uint64_t homes = 0;    ///< Attached to one super-peer.
  std::uint64_t clients = 0;  ///< Connected to one super-peer.
  std::uint64_t streams = 0;  ///< Through one super-peer.
  /// Completed in one second by one directory or super-peer.
  std::uint64_t handshakes_per_s = 0;
  /// In the whole run, by all servers that had no room or time for them.
  std::uint64_t refused_handshakes = 0;
  /// Running homes that had fewer than two super-peers at the same time.
  std::uint64_t homes_without_standby = 0;
  /// The longest time until every home had two again. Nothing: some still lacked one at the end.
  std::optional<Millis> standby_restored_after = Millis{0};
};

/// WorkSample is the work of all servers of one role in the second that ends `at`.
struct WorkSample {
  Millis at{0};
  std::uint64_t offered = 0;  ///< Calls that reached a server.
  std::uint64_t useful = 0;   ///< Handshakes that finished, or browsers that an edge routed.

  friend bool operator==(const WorkSample&, const WorkSample&) = default;
};

struct WorkSeries {
  Role role = Role::directory;
  std::vector<WorkSample> samples;  ///< One a second.

  friend bool operator==(const WorkSeries&, const WorkSeries&) = default;
};

/// "Super-peers: 800 of 4400 calls were useful. The busiest second brought 148, and the best
/// finished 30."
[[nodiscard]] std::string work_text(const WorkSeries& work);

struct RunOutcome;

/// The highest figures of `runs`, one sentence a line. Empty if no run has any.
[[nodiscard]] std::vector<std::string> server_load_text(const std::vector<RunOutcome>& runs);

}  // namespace hearth::drill
