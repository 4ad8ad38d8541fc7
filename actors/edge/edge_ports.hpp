#pragma once
// What the edge machine, which finds homes, and the engine, which owns the connections, say to each
// other. Neither waits for the other.

#include "actors/relay/relay_ports.hpp"
#include "messages/edge/home_name.hpp"
#include "messages/seal/endpoint.hpp"
#include "messages/seal/stream_keys.hpp"

#include <string>
#include <variant>
#include <vector>

namespace hearth::edge {

using relay::ConnectionId;

/// A browser needs a way to its home. The answer is one `RouteFound` or `NoRoute`.
struct RouteWanted {
  ConnectionId browser = 0;
  HomeLabel label;
  std::vector<NodeId> tried = {};  ///< The super-peers that have failed this browser, in order.
  bool was_turned_away = false;    ///< One of them gave a reason that waiting does not cure.
  bool was_cut_off = false;        ///< The last one lost a connection, as when a home declines.
};

struct RouteFound {
  ConnectionId browser = 0;
  NodeId home;
  NodeId super_peer;
  std::vector<seal::Endpoint> data;
  seal::DataKey key;
  bool may_park = false;  ///< The super-peer takes parked connections, and does not drain.
};

struct NoRoute {
  ConnectionId browser = 0;
};

/// The link to this super-peer is lost. If it fell silent, nothing else would end its connections.
struct SuperPeerLost {
  NodeId super_peer;
};

/// The directories have agreed on this domain. The edge serves it beside that of its own permit.
struct ServeDomain {
  std::string domain;
};

/// Open a data connection for a home that does not exist. The answer is one `SuperPeerTried`.
struct TrySuperPeer {
  RouteFound route;
  Millis budget{0};
};

struct SuperPeerTried {
  NodeId super_peer;
  bool has_worked = false;
};

/// How many connections the edge has lately accepted in a second, refused ones included.
struct CallsCounted {
  double per_s = 0;
};

using EdgeCommand = std::variant<RouteFound, NoRoute, SuperPeerLost, ServeDomain, TrySuperPeer>;

}  // namespace hearth::edge
