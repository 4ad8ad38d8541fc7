#pragma once

#include "actors/link/parking_wish.hpp"
#include "actors/runtime/step.hpp"
#include "messages/envelope/message_kind.hpp"

#include <map>
#include <utility>
#include <vector>

namespace hearth::home {

/// HomeParking tells a home's pool at which super-peers to park (keep idle) data connections for
/// each client, and when the client is active. The super-peer of the client's tunnel comes first.
class HomeParking {
 public:
  using SuperPeers = std::vector<std::pair<NodeId, link::DataPlace>>;

  /// Call it when the home has accepted a tunnel of `client` through `super_peer`.
  void offered(const NodeId& client, const NodeId& super_peer);
  /// Records a request of `client`. Kinds that programs send periodically do not count as activity.
  void asked(const NodeId& client, MessageKind kind);
  /// Returns the changes in where the connection pool should keep idle data connections for
  /// `clients`. `super_peers` are those where the home is attached and may keep such connections.
  [[nodiscard]] std::vector<link::ParkingWish> changes(const std::vector<PeerInfo>& clients,
                                                       const SuperPeers& super_peers, Instant now);

 private:
  link::ParkingWishes wishes_;
  /// The super-peer of each client's last tunnel. It has at most one entry per trusted device.
  std::map<NodeId, NodeId> primary_by_client_;
};

}  // namespace hearth::home
