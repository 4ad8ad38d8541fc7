#pragma once
// What the whole process knows about reaching the servers through an edge, where a network allows
// only port 443 or an HTTP proxy. Thread-safe.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/edge/home_name.hpp"
#include "messages/seal/node_list.hpp"

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth {

struct HttpProxy {
  seal::Endpoint endpoint;
  std::string credentials = {};  ///< USER:PASSWORD, or empty.
  friend bool operator==(const HttpProxy&, const HttpProxy&) = default;
};

/// Reads [http://][USER:PASSWORD@]HOST[:PORT][/], as `https_proxy` has it. Nothing if that is no
/// HTTP proxy, or if `no_proxy` lists `host`, a domain above it, or "*".
[[nodiscard]] std::optional<HttpProxy> proxy_for(std::string_view host, std::string_view proxy,
                                                 std::string_view no_proxy);

struct TunnelRoute {
  seal::Endpoint server;
  seal::Endpoint edge;
  std::optional<HttpProxy> proxy = {};
  Millis head_start = {};  ///< That the ordinary port gets.
};

/// Replaces the servers of the node list.
void know_servers(const seal::NodeList& nodes);
/// Adds servers of which no list has told yet, such as those of an invitation.
void know_servers(const std::vector<seal::Endpoint>& endpoints);
[[nodiscard]] bool is_listed_server(const seal::Endpoint& endpoint);
/// For servers and edges, which reach each other at their ordinary ports or not at all.
void forbid_tunnels();

/// Adds loopback to the `endpoints` of a server that runs on this machine. Servers try it first.
/// Others try it last, so that a false claim of another local user cannot divert them.
[[nodiscard]] std::vector<seal::Endpoint> with_local_way(std::vector<seal::Endpoint> endpoints);

/// Takes the edge from the file `edge` in `folder`, which holds cluster.toml, if there is one.
void recall_edge(const std::filesystem::path& folder);
/// Also writes that file, if the folder allows it.
void remember_edge(const std::filesystem::path& folder, const edge::EdgeService& service);

/// The way to the first of `endpoints` that is a server on another machine. Until an edge is
/// known, it leads to port 443 of the server's own host.
[[nodiscard]] std::optional<TunnelRoute> tunnel_route_to(
    const std::vector<seal::Endpoint>& endpoints);
/// Records whether the server of `route` was reached by it, or at its ordinary port.
void remember_way(const TunnelRoute& route, bool is_tunnelled);
/// A route by which some server was last reached. Nothing if all took their ordinary ports.
[[nodiscard]] std::optional<TunnelRoute> tunnel_in_use();
/// Like "port 443 of example.net, through the proxy 10.0.0.1:3128".
[[nodiscard]] std::string to_text(const TunnelRoute& route);

}  // namespace hearth
