#pragma once

#include "actors/home/home_ports.hpp"
#include "actors/runtime/server_time.hpp"
#include "actors/runtime/step.hpp"

#include <cstdint>
#include <map>

namespace hearth::home {

class HomeMachine;

/// Why nobody can reach a home.
enum class Obstacle : std::uint8_t {
  none,
  account_closed,
  not_in_account,  ///< It was revoked, or never paired.
  no_super_peer,   ///< None is connected.
  refused,         ///< A super-peer is connected, but did not attach it.
  not_registered,  ///< It still waits for its certificate, its devices or its attachment.
  grace_over,      ///< It has heard no directory for too long, and lets nobody in.
};

struct Reachability {
  Obstacle obstacle = Obstacle::no_super_peer;
  ErrorCode refusal = ErrorCode::none;  ///< The last answer of a super-peer.
  std::size_t attachments = 0;  ///< Super-peers that have confirmed that the home is attached.
  std::uint64_t time_corrections = 0;  ///< Steps of the service time beyond `clock_error_max`.
  Millis last_correction{0};           ///< Negative if the time went back.
  friend bool operator==(const Reachability&, const Reachability&) = default;
};

/// ReachabilityTracker follows the inputs and effects of a HomeMachine to tell why it cannot be
/// reached. It changes nothing that the machine does. Pure.
///
/// For each step call `observe` with the input, then `assess` with the effects.
class ReachabilityTracker {
 public:
  explicit ReachabilityTracker(const NodeId& home) : home_(home) {}

  void observe(const PeerUp& input, Instant now);
  void observe(const PeerDown& input, Instant now);
  void observe(const PeerTime& input, Instant now);
  void observe(const Answered& input, Instant now);
  template <class Other>
  void observe(const Other& /*input*/, Instant /*now*/) {}

  [[nodiscard]] Reachability assess(const HomeMachine& machine, const Effects<HomeCommand>& effects,
                                    Instant now);

 private:
  [[nodiscard]] Obstacle obstacle_of(const HomeMachine& machine, Instant now) const;
  void hear_time(std::uint64_t session, WallTime told, Instant now);

  NodeId home_;
  ServerTime time_;
  std::map<NodeId, std::uint64_t> super_peers_;  ///< The session with each connected one.
  std::map<std::uint64_t, Role> asked_;          ///< By the token of each open request.
  bool is_unknown_ = false;                      ///< To the directory that answered last.
  Reachability state_;
};

}  // namespace hearth::home
