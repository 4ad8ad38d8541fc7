#pragma once
// The messages between `EdgeMachine`, which finds homes, and `EdgeEngineMachine`, which owns the
// connections. Neither blocks on the other.

#include "actors/relay/relay_ports.hpp"
#include "messages/edge/home_name.hpp"
#include "messages/seal/endpoint.hpp"
#include "messages/seal/stream_keys.hpp"

#include <string>
#include <variant>
#include <vector>

namespace hearth::edge {

using relay::ConnectionId;

/// Requests a route from a browser to its home. The answer is one `RouteFound` or `NoRoute`.
struct RouteWanted {
  ConnectionId browser = 0;
  HomeLabel label;
  std::vector<NodeId> tried = {};  ///< The super-peers that have failed this browser, in order.
  /// A super-peer refused though the home seems present, so the edge will not await a reconnect.
  bool was_turned_away = false;
  /// A super-peer answered the first attempt with `unreachable`, as when a home abandons a stream.
  bool was_cut_off = false;
};

struct RouteFound {
  ConnectionId browser = 0;
  NodeId home;
  NodeId super_peer;
  std::vector<seal::Endpoint> data;
  seal::DataKey key;
  bool may_park = false;  ///< The super-peer takes pre-opened idle connections and is not draining.
};

struct NoRoute {
  ConnectionId browser = 0;
};

/// Reports that the control session with a super-peer has ended. Browsers' connections through it
/// are then closed or rerouted, since a hung super-peer would leave them open.
struct SuperPeerLost {
  NodeId super_peer;
};

/// Tells the edge to serve the domain that the directories have agreed on, as well as the domain in
/// its permit (a server's signed statement that this edge belongs to the service).
struct ServeDomain {
  std::string domain;
};

/// Probes a super-peer by opening a stream to a nonexistent home. `SuperPeerTried` answers it.
struct TrySuperPeer {
  RouteFound route;
  Millis budget{0};
};

struct SuperPeerTried {
  NodeId super_peer;
  bool has_worked = false;
};

/// The recent rate of incoming connections, including those that the edge then refused.
struct CallsCounted {
  double per_s = 0;
};

using EdgeCommand = std::variant<RouteFound, NoRoute, SuperPeerLost, ServeDomain, TrySuperPeer>;

}  // namespace hearth::edge
