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

/// DataPlace is where data connections go, and the key that they prove there.
struct DataPlace {
  std::vector<seal::Endpoint> endpoints;
  seal::DataKey key;
  friend bool operator==(const DataPlace& a, const DataPlace& b) {
    return a.key.name == b.key.name && a.endpoints == b.endpoints;
  }
};

/// ParkingWish tells a pool where the streams with `peer` will run. It replaces the last wish with
/// the same peer and path. The pool parks there only while that peer is in use.
struct ParkingWish {
  enum class Path : std::uint8_t { relay, direct };

  NodeId peer;                    ///< A client's home, a home's client, or an edge's super-peer.
  std::vector<DataPlace> places;  ///< The primary first. Empty: the session is over.
  bool is_use = false;            ///< Somebody has just asked for something.
  Path path = Path::relay;
};

/// ParkingWishes turns the state of a machine into few wishes: one when the places of a peer
/// change, and one every `use_period` while that peer is used. Call `use` for each request of a
/// person, and then `changes`.
class ParkingWishes {
 public:
  using Places = std::map<NodeId, std::vector<DataPlace>>;
  static constexpr Millis use_period{5000};

  void use(const NodeId& peer) { used_.insert(peer); }
  /// `current` has the places of each peer with a session. The use of a peer that is listed without
  /// places is kept until it has some, and that of a peer that is not listed is dropped.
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
