#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"
#include "messages/seal/endpoint.hpp"
#include "messages/seal/stream_keys.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <vector>

namespace hearth::link {

/// DataPlace is a destination of data connections, and the key that authenticates them there.
struct DataPlace {
  std::vector<seal::Endpoint> endpoints;
  seal::DataKey key;
  friend bool operator==(const DataPlace& a, const DataPlace& b) {
    return a.key.name == b.key.name && a.endpoints == b.endpoints;
  }
};

/// ParkingWish asks a pool to keep idle connections where the streams with `peer` will run, while
/// that peer is in use. It replaces the previous request with the same peer and path.
struct ParkingWish {
  enum class Path : std::uint8_t { relay, direct };

  NodeId peer;                    ///< The streams' other end: a home, a client or a super-peer.
  std::vector<DataPlace> places;  ///< Where to connect, best first. Empty: keep no connections.
  bool is_use = false;            ///< A user just made a request, so streams are likely soon.
  Path path = Path::relay;
};

/// ParkingWishes decides when to ask the pool for idle connections (a `ParkingWish`): when the
/// destinations of a peer's streams change, and at most every `use_period` to report that the peer
/// is in use. Call `use` for each request of a user, and then `changes`.
class ParkingWishes {
 public:
  using Places = std::map<NodeId, std::vector<DataPlace>>;
  static constexpr Millis use_period{5000};

  void use(const NodeId& peer) { used_.insert(peer); }
  /// Returns the changed requests for idle connections, given each connected peer's destinations. A
  /// peer's recent activity is reported once it has a destination, or forgotten if it disconnects.
  [[nodiscard]] std::vector<ParkingWish> changes(const Places& current, Instant now);

 private:
  struct Told {
    std::vector<DataPlace> places;
    Instant next_use{};
  };

  std::map<NodeId, Told> told_;
  std::set<NodeId> used_;
};

}  // namespace hearth::link
