#include "nodes/home/api/path_route.hpp"

#include "nodes/common/support/network/tunnel_routes.hpp"

#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::gateway {

namespace {

/// The code and the sentence.
std::pair<std::string_view, std::string_view> words_for(client::PathReason reason) {
  using enum client::PathReason;
  switch (reason) {
    case local: return {"local", "The home itself serves this device."};
    case same_network: return {"same_network", "This device and the home are on the same network."};
    case ipv6: return {"ipv6", "The home answers at its IPv6 address."};
    case port_mapped: return {"port_mapped", "The home answers at a port of its public address."};
    case no_server:
      return {"no_server",
              "No server connects this device to the home, so it uses the local network alone "
              "until the home's offline grace ends."};
    case turned_off:
      return {"turned_off",
              "Direct paths are turned off at the home. Its owner can turn them on with "
              "home.direct=lan."};
    case turned_off_here:
      return {"turned_off_here",
              "Direct paths are turned off on this device. Start the gateway with --direct on."};
    case cannot_listen:
      return {"cannot_listen", "The home cannot open its direct port. Its log says why."};
    case not_allowed:
      return {"not_allowed",
              "The home is on another network, and direct paths over the internet are not "
              "allowed. Its owner can allow them with home.direct=internet."};
    case searching: return {"searching", "The home is still asking its router for a port."};
    case no_router:
      return {"no_router",
              "No router answered the home's request for a port. Turn on UPnP in its router."};
    case router_refused:
      return {"router_refused",
              "The home's router refused to forward a port. Check its UPnP settings."};
    case double_nat:
      return {"double_nat",
              "The home's router is behind another NAT (double NAT), so no port can be opened."};
    case no_address: return {"no_address", "The home has no address that this device can reach."};
    case broke: return {"broke", "The direct path broke. It will be tried again shortly."};
    case too_slow:
      return {"too_slow", "The direct path was too slow. It will be tried again in ten minutes."};
    case unreachable: break;
  }
  return {"unreachable",
          "The home does not answer at its direct addresses. It is on another network, or a "
          "firewall blocks its direct port."};
}

}  // namespace

std::string_view path_name(home::PathKind path) {
  switch (path) {
    case home::PathKind::lan: return "lan";
    case home::PathKind::ipv6: return "ipv6";
    case home::PathKind::mapped: return "mapped";
    case home::PathKind::local: return "local";
    case home::PathKind::relay: break;
  }
  return "relay";
}

nlohmann::ordered_json path_json(const NodeId& home, const client::PathView& view) {
  using Json = nlohmann::ordered_json;
  const auto [code, sentence] = words_for(view.reason);
  Json json{{"home", to_text(home)},
            {"path", path_name(view.path)},
            {"reason", sentence},
            {"reasonCode", code},
            {"roundTripMs", static_cast<double>(view.round_trip.count()) / 1000},
            {"bytesPerSecond", view.bytes_per_s ? Json(*view.bytes_per_s) : Json()}};
  if (const auto tunnel = tunnel_in_use(); tunnel && view.path == home::PathKind::relay) {
    json["tunnel"] = to_text(*tunnel);
  }
  return json;
}

}  // namespace hearth::gateway
