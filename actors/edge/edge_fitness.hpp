#pragma once

#include "actors/runtime/lateness.hpp"
#include "messages/edge/edge_messages.hpp"

#include <map>
#include <vector>

namespace hearth::edge {

/// EdgeFitness judges which servers work for an edge, and whether the edge should leave DNS.
///
/// A browser's failure proves nothing, because its home may be off, or its name made up. It only
/// starts a trial, which repeats that step without any home. Failed trials are repeated, so an edge
/// returns although no browser comes. It is pure.
class EdgeFitness {
 public:
  /// How long a trial may take, and the least time between the starts of two at one server.
  static constexpr Millis trial_time{2000};
  /// The edge stays out for this long after it was last found worse than others.
  static constexpr Millis withdrawn_for{10'000};

  /// Call it when a server has accepted an introduction, or has let one time out.
  void timed(const NodeId& server, Role role, Millis took, Instant now);
  void lose(const NodeId& server);
  void suspect(const NodeId& server);
  /// Returns the servers to try now. `tried` takes each outcome.
  [[nodiscard]] std::vector<NodeId> take_trials(Instant now);
  void tried(const NodeId& server, bool has_worked);
  void compare(const TroublesListed& listed, const NodeId& self, Instant now);

  [[nodiscard]] Trouble trouble() const;
  [[nodiscard]] bool is_withdrawn(Instant now) const { return now < withdrawn_until_; }
  [[nodiscard]] bool is_late(const NodeId& server, Instant now) const {
    return lateness_.is_late(server, now);
  }
  [[nodiscard]] bool is_avoided(const NodeId& server, Instant now) const;

  std::size_t super_peers_listed = 0;
  bool is_crowded = false;

 private:
  struct Server {
    Role role = Role::none;
    bool is_suspected = false;
    bool is_on_trial = false;
    bool has_failed = false;  ///< Its last trial.
    Instant trial_at{};
  };

  void suspect_all(Role role);
  [[nodiscard]] std::size_t working(Role role) const;

  std::map<NodeId, Server> servers_;
  Lateness lateness_;
  Instant withdrawn_until_ = Instant::min();
};

}  // namespace hearth::edge
