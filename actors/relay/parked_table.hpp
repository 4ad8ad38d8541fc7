#pragma once

#include "actors/relay/relay_ports.hpp"

#include <cstddef>
#include <map>
#include <set>
#include <vector>

namespace hearth::relay {

/// ParkedTable holds the data connections that have asked to stay open while idle (parked), by
/// their authenticated peer. One gets a slot only if its peer is allowed to park, within a limit
/// per peer and one in all. The others are candidates, which the caller closes soon.
class ParkedTable {
 public:
  ParkedTable(std::size_t per_peer, std::size_t in_all) : per_peer_(per_peer), in_all_(in_all) {}

  /// Returns whether the connection may stay open while idle. If not, it waits as a candidate.
  bool add(const NodeId& peer, ConnectionId id);
  /// Forgets a connection and frees its slot, if it has one. An unknown `id` is ignored.
  void remove(ConnectionId id);
  /// Lets `peer` keep idle connections open. Returns its waiting ones that are now admitted.
  [[nodiscard]] std::vector<ConnectionId> allow(const NodeId& peer);
  /// Forbids `peer` to keep idle connections. Returns those that the caller must close and remove.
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
