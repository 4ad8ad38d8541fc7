#pragma once

#include "sim/drill/server_load.hpp"
#include "sim/promises/scene.hpp"
#include "sim/run/record.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace hearth::sim {

/// Counts the running homes of open accounts that fewer than `wanted` super-peers hold. In a world
/// with fewer super-peers, all of them are enough.
[[nodiscard]] std::size_t homes_short_of(std::size_t wanted, Scene& scene);

/// LoadWatch finds the servers' peak load, and records their offered and useful work. Construct it
/// when the drill begins, and call `look` once a second.
class LoadWatch final {
 public:
  /// `record` outlives the watch.
  explicit LoadWatch(Record& record);

  void look();
  [[nodiscard]] drill::ServerLoad peak() const;
  /// For each role that got a call.
  [[nodiscard]] std::vector<drill::WorkSeries> work() const;

 private:
  struct Work {
    drill::WorkSeries series;
    drill::WorkSample seen;        ///< The totals at the last look.
    std::uint64_t unfinished = 0;  ///< Calls that have not been useful so far.
  };
  struct Handshakes {
    std::uint64_t completed = 0;
    std::uint64_t refused = 0;
  };

  [[nodiscard]] static Handshakes handshakes_of(const SimNode& server);
  /// The work of a role's servers since the world began.
  [[nodiscard]] drill::WorkSample work_so_far(drill::Role role) const;
  void look_at_work(Millis now);
  void look_at_standbys(Millis now);

  Record& record_;
  Scene& scene_;
  drill::ServerLoad peak_;
  std::map<const SimNode*, Handshakes> seen_;  ///< By server, at the last look.
  std::vector<Work> work_;
  Millis looked_at_{0};
  std::optional<Millis> short_since_;  ///< The last look before some home lacked a super-peer.
  Millis longest_short_{0};
};

}  // namespace hearth::sim
