#pragma once

#include "actors/relay/relay_ports.hpp"

#include <cstddef>
#include <map>
#include <set>
#include <vector>

namespace hearth::relay {

/// ParkedTable holds the connections that have asked to be parked, by the peer whose key they have
/// proven. One of them has a place only if its peer is allowed to park and both limits hold. The
/// others are candidates, which the caller closes soon.
class ParkedTable {
 public:
  ParkedTable(std::size_t per_peer, std::size_t in_all) : per_peer_(per_peer), in_all_(in_all) {}

  /// Returns whether the connection has a place.
  bool add(const NodeId& peer, ConnectionId id);
  /// An unknown connection is ignored.
  void remove(ConnectionId id);
  /// Returns the candidates of `peer` that have a place now.
  [[nodiscard]] std::vector<ConnectionId> allow(const NodeId& peer);
  /// Returns the connections of `peer` that have a place. The caller closes and removes them.
  [[nodiscard]] std::vector<ConnectionId> forbid(const NodeId& peer);

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::size_t count_of(const NodeId& peer) const;

 private:
  struct Peer {
    std::set<ConnectionId> placed;
    std::set<ConnectionId> candidates;
  };

  [[nodiscard]] std::size_t count_placed() const;
  bool place(Peer& peer, ConnectionId id);

  std::size_t per_peer_;
  std::size_t in_all_;
  std::size_t size_ = 0;
  std::set<NodeId> allowed_;
  std::map<NodeId, Peer> peers_;
  std::map<ConnectionId, NodeId> peer_by_connection_;
};

}  // namespace hearth::relay
