#pragma once

#include "actors/link/parking_wish.hpp"
#include "actors/runtime/step.hpp"
#include "messages/envelope/message_kind.hpp"

#include <map>
#include <utility>
#include <vector>

namespace hearth::home {

/// HomeParking decides at which super-peers a home keeps idle (parked) data connections ready for
/// each client, and whether the client is active. It prefers the one that the client last used.
class HomeParking {
 public:
  using SuperPeers = std::vector<std::pair<NodeId, link::DataPlace>>;

  /// Records that `client` has connected through `super_peer`, which is then preferred for it.
  void offered(const NodeId& client, const NodeId& super_peer);
  /// Marks `client` as active, unless `kind` is a request that apps send in the background.
  void asked(const NodeId& client, MessageKind kind);
  /// Returns the changes in where the connection pool should keep idle data connections for
  /// `clients`. `super_peers` are those where the home is attached and may keep such connections.
  [[nodiscard]] std::vector<link::ParkingWish> changes(const std::vector<PeerInfo>& clients,
                                                       const SuperPeers& super_peers, Instant now);

 private:
  link::ParkingWishes wishes_;
  /// The super-peer of each client's last tunnel. Only admitted devices get an entry.
  std::map<NodeId, NodeId> primary_by_client_;
};

}  // namespace hearth::home
