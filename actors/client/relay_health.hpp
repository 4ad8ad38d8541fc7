#pragma once

#include "actors/runtime/step.hpp"

#include <map>
#include <vector>

namespace hearth::client {

/// Super-peers whose control session is up now.
using SuperPeersUp = std::map<NodeId, PeerInfo>;

/// RelayHealth is what a client has learned about super-peers since their handshakes: which are
/// silent, which ask their clients to move away, and their current round trips. It is pure.
class RelayHealth {
 public:
  void report(const PeerHealth& health) { reports_[health.node] = health; }
  void leave(const NodeId& super_peer, Instant now) { leaving_[super_peer] = now; }
  /// Call when the connection to the super-peer has ended.
  void forget(const NodeId& super_peer);
  /// Forgets the requests to move away that a super-peer has not repeated in time.
  void expire(Instant now);

  [[nodiscard]] bool is_silent(const NodeId& super_peer) const;
  /// Whether the super-peer has asked its clients to move away, or answers abnormally late.
  [[nodiscard]] bool is_leaving(const NodeId& super_peer) const;
  [[nodiscard]] bool is_avoided(const NodeId& super_peer) const {
    return is_leaving(super_peer) || is_silent(super_peer);
  }
  /// Returns the super-peers in `named` that are up, in order; avoided ones only if no other is up.
  [[nodiscard]] std::vector<const PeerInfo*> usable(const std::vector<NodeId>& named,
                                                    const SuperPeersUp& up) const;
  /// Whether super-peer `to` is worth a switch: it halves the round trip and saves at least 40 ms.
  [[nodiscard]] bool is_worth_moving(const PeerInfo& from, const PeerInfo& to) const;

 private:
  [[nodiscard]] Millis round_trip(const PeerInfo& super_peer) const;

  std::map<NodeId, PeerHealth> reports_;
  std::map<NodeId, Instant> leaving_;  ///< When each last asked its clients to move away.
};

[[nodiscard]] bool share_a_region(const seal::NodeList& nodes, const NodeId& one,
                                  const NodeId& other);

/// Whether the round trip to `via` is at least 40 ms and four times that to one of `others`. It
/// uses the handshakes' times, so that a congested super-peer is not mistaken for a distant one.
[[nodiscard]] bool is_a_detour(const PeerInfo& via, const std::vector<const PeerInfo*>& others);

}  // namespace hearth::client
