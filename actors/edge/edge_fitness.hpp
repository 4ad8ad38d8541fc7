#pragma once

#include "actors/runtime/lateness.hpp"
#include "messages/edge/edge_messages.hpp"

#include <bitset>
#include <map>
#include <vector>

namespace hearth::edge {

/// EdgeFitness decides whether an edge (the public proxy for browsers) and the servers behind it
/// are healthy, by whether the edge's own requests succeed in time. These are periodic polls, and
/// probes (trials) that ask a server for a nonexistent home.
///
/// A browser's failure only triggers a probe, because its home may be off or its name made up.
/// Failed probes are repeated, so an edge recovers without traffic. Call `tick` every 250 ms.
class EdgeFitness {
 public:
  /// The minimum interval between two probes of one server, and a super-peer's time to answer.
  static constexpr Millis trial_time{2000};
  /// The edge stays out of DNS for this long after it was last found worse than other edges.
  static constexpr Millis withdrawn_for{10'000};
  /// Of a server's last `requests_judged` requests, `misses_of_a_fault` late ones indicate a fault.
  static constexpr std::size_t requests_judged = 16;
  static constexpr std::size_t misses_of_a_fault = 6;
  /// The polling interval for a suspect server, so that its last requests span only a few seconds.
  static constexpr Millis pause_in_doubt{500};
  /// A slow proxy that is taken out of DNS looks healthy for lack of load, so it keeps reporting
  /// its old share of late requests this long. A quick relapse doubles that, up to `hold_most`.
  static constexpr Millis hold_first{60'000};
  static constexpr Millis hold_most{960'000};

  /// Records a poll's response time, even on failure. Call it only once `server` has authorised us.
  void timed(const NodeId& server, Role role, Millis took, Instant now);
  /// Reports that a poll of `server` is still unanswered after `so_far`. Once it is overdue, it
  /// counts as one more late request every `pause_in_doubt`.
  void awaited(const NodeId& server, Millis so_far, Instant now);
  /// Marks `server` as disconnected, but keeps its late-request history: a bad network causes both.
  void lose(const NodeId& server);
  void suspect(const NodeId& server);
  /// Returns the servers to probe now. Report each outcome with `tried`.
  [[nodiscard]] std::vector<NodeId> tick(Instant now);
  void tried(const NodeId& server, bool has_worked, Instant now);
  void count_calls(double per_s) { calls_per_s_ = std::max(calls_per_s_, per_s); }
  void compare(const TroublesListed& listed, const NodeId& self, Instant now);

  /// The percentage of late or failed requests to directories or to super-peers, whichever is
  /// worse. Once this proxy is taken out of DNS as slow, it stays at least that high for a while.
  [[nodiscard]] std::uint8_t missed_percent() const;
  /// The fault if too many requests are late or fail; otherwise whether the proxy is nearly full.
  [[nodiscard]] Trouble trouble() const;
  /// The recent peak of incoming connections per second. It is reported with `missed_percent`,
  /// which stays high after the load that raised it has gone, so the current rate would mislead.
  [[nodiscard]] std::uint32_t calls_per_s() const {
    return static_cast<std::uint32_t>(calls_per_s_);
  }
  [[nodiscard]] bool is_withdrawn(Instant now) const { return now < withdrawn_until_; }
  /// Whether the edge left DNS so recently that browsers may still have connections to it.
  [[nodiscard]] bool has_just_withdrawn(Instant now) const {
    return is_withdrawn(now) && now < withdrawn_since_ + 2 * withdrawn_for;
  }
  /// Whether `server` should be polled more often, to find out if it is faulty.
  [[nodiscard]] bool is_in_doubt(const NodeId& server) const;
  [[nodiscard]] bool is_late(const NodeId& server, Instant now) const {
    return lateness_.is_late(server, now);
  }
  [[nodiscard]] bool is_avoided(const NodeId& server, Instant now) const;

  std::size_t super_peers_listed = 0;
  bool is_crowded = false;
  bool knows_routes = false;  ///< A route was once cached, so some may work without a directory.

 private:
  struct Server {
    Role role = Role::none;  ///< `none` while it is disconnected.
    std::bitset<requests_judged> misses;
    Instant noted_at{};
    /// A fault is suspected somewhere, so this server is polled more often until its next answer.
    bool shares_doubt = false;
    bool is_suspected = false;
    bool is_on_trial = false;
    bool has_failed = false;  ///< The last probe of this server failed.
    Instant trial_at{};
  };

  void note(const NodeId& server, bool is_missed, Instant now);
  void doubt_all();
  void suspect_all(Role role);
  void withdraw(Instant now);
  [[nodiscard]] std::size_t working(Role role) const;
  /// The percentage of late requests at the `rank`-th best working server of `role` (0 is the
  /// best), or 100 if fewer servers work.
  [[nodiscard]] std::size_t missed_at(Role role, std::size_t rank) const;

  std::map<NodeId, Server> servers_;
  Lateness lateness_;
  double calls_per_s_ = 0;
  Instant withdrawn_since_{};
  Instant withdrawn_until_ = Instant::min();
  Millis hold_ = hold_first;
  std::size_t held_percent_ = 0;
};

}  // namespace hearth::edge
