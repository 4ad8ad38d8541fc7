#pragma once

#include "actors/runtime/lateness.hpp"
#include "messages/edge/edge_messages.hpp"

#include <bitset>
#include <map>
#include <vector>

namespace hearth::edge {

/// EdgeFitness judges an edge and its servers by one thing: whether the edge's own requests work in
/// time. Those are its introductions, and trials that take a browser's steps without any home.
///
/// A browser's failure proves nothing, because its home may be off, or its name made up. It only
/// starts a trial. Failed trials are repeated, so an edge returns although no browser comes. Call
/// `tick` four times a second. It is pure.
class EdgeFitness {
 public:
  /// How long a trial may take, and the least time between the starts of two at one server.
  static constexpr Millis trial_time{2000};
  /// The edge stays out for this long after it was last found worse than others.
  static constexpr Millis withdrawn_for{10'000};
  /// A server is judged by its last requests, and is poor once so many of them were missed.
  static constexpr std::size_t requests_judged = 16;
  static constexpr std::size_t misses_of_a_fault = 6;
  /// A server in doubt is asked this often, so that its last requests span only some seconds.
  static constexpr Millis pause_in_doubt{500};
  /// A slow edge looks well without its browsers, so it stands by its report for this long. The
  /// time doubles when it is late again soon after its return.
  static constexpr Millis hold_first{60'000};
  static constexpr Millis hold_most{960'000};

  /// Call it when a server has accepted an introduction, or has let one time out.
  void timed(const NodeId& server, Role role, Millis took, Instant now);
  /// An introduction is still unanswered. A long wait stands for the requests that it holds up.
  void awaited(const NodeId& server, Millis so_far, Instant now);
  /// Its misses are kept, because a bad line also ends sessions.
  void lose(const NodeId& server);
  void suspect(const NodeId& server);
  /// Returns the servers to try now. `tried` takes each outcome.
  [[nodiscard]] std::vector<NodeId> tick(Instant now);
  void tried(const NodeId& server, bool has_worked, Instant now);
  void count_calls(double per_s) { calls_per_s_ = std::max(calls_per_s_, per_s); }
  void compare(const TroublesListed& listed, const NodeId& self, Instant now);

  /// The share of requests that are missed at the worst step of a browser's way.
  [[nodiscard]] std::uint8_t missed_percent() const;
  /// Names that step for the operator, if the share is a fault.
  [[nodiscard]] Trouble trouble() const;
  /// The recent peak, because misses outlast the load that caused them.
  [[nodiscard]] std::uint32_t calls_per_s() const {
    return static_cast<std::uint32_t>(calls_per_s_);
  }
  [[nodiscard]] bool is_withdrawn(Instant now) const { return now < withdrawn_until_; }
  /// Whether it has left DNS so lately that browsers may still keep a connection to it.
  [[nodiscard]] bool has_just_withdrawn(Instant now) const {
    return is_withdrawn(now) && now < withdrawn_since_ + 2 * withdrawn_for;
  }
  /// Whether the server should be asked more often, to find out.
  [[nodiscard]] bool is_in_doubt(const NodeId& server) const;
  [[nodiscard]] bool is_late(const NodeId& server, Instant now) const {
    return lateness_.is_late(server, now);
  }
  [[nodiscard]] bool is_avoided(const NodeId& server, Instant now) const;

  std::size_t super_peers_listed = 0;
  bool is_crowded = false;
  bool knows_routes = false;  ///< It can serve some homes without a directory.

 private:
  struct Server {
    Role role = Role::none;  ///< None while it is lost.
    std::bitset<requests_judged> misses;
    Instant noted_at{};
    bool shares_doubt = false;  ///< Until its next answer.
    bool is_suspected = false;
    bool is_on_trial = false;
    bool has_failed = false;  ///< Its last trial.
    Instant trial_at{};
  };

  void note(const NodeId& server, bool is_missed, Instant now);
  void doubt_all();
  void suspect_all(Role role);
  void withdraw(Instant now);
  [[nodiscard]] std::size_t working(Role role) const;
  /// The percentage that the `rank`-th best server of `role` misses, counted from 0.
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
