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
  not_in_account,  ///< The home was revoked, or never paired.
  no_super_peer,   ///< No super-peer is connected.
  refused,         ///< A super-peer is connected, but refused to attach the home.
  not_registered,  ///< It still awaits its certificate, device list or a super-peer's acceptance.
  grace_over,      ///< The home's list of devices may be outdated, so it admits nobody.
};

struct Reachability {
  Obstacle obstacle = Obstacle::no_super_peer;
  ErrorCode refusal = ErrorCode::none;  ///< The error of the last request to a super-peer, if any.
  std::size_t attachments = 0;         ///< Super-peers that have confirmed the home's registration.
  std::uint64_t time_corrections = 0;  ///< How often the servers' time jumped by over 1 s.
  Millis last_correction{0};           ///< The last of `time_corrections`; negative if backwards.
  friend bool operator==(const Reachability&, const Reachability&) = default;
};

/// ReachabilityTracker watches the inputs and effects of a `HomeMachine`, without affecting it, to
/// find out why the home cannot be reached. For each step, call `observe` with the input, and then
/// `assess` with the effects.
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
  std::map<NodeId, std::uint64_t> super_peers_;  ///< The session of each connected super-peer.
  std::map<std::uint64_t, Role> asked_;          ///< The asked peer's role, by request token.
  /// A directory answered the home with `device_unknown`, and no directory has accepted it since.
  bool is_unknown_ = false;
  Reachability state_;
};

}  // namespace hearth::home
