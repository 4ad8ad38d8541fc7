#include "nodes/common/support/network/tunnel_routes.hpp"

#include "messages/base/text.hpp"
#include "messages/edge/tunnel.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/network/address.hpp"
#include "nodes/common/support/network/public_address.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <algorithm>
#include <cstdlib>
#include <fmt/format.h>
#include <map>
#include <mutex>
#include <set>
#include <tuple>

namespace hearth {

namespace {

constexpr Millis first_head_start{1000};
/// For a server that was last reached by a tunnel, which takes at least two round trips more.
constexpr Millis later_head_start{100};
constexpr const char* edge_file = "edge";

struct TunnelKnowledge {
  std::mutex mutex;
  bool is_forbidden = false;
  std::set<std::string> listed;  ///< Here and below, servers are HOST:PORT.
  std::set<std::string> unlisted;
  std::optional<seal::Endpoint> edge;  ///< Its host is the service's domain.
  std::map<std::string, TunnelRoute> tunnelled;

  [[nodiscard]] bool is_public_server(const seal::Endpoint& endpoint) const {
    return !is_loopback(endpoint) &&
           (listed.contains(to_text(endpoint)) || unlisted.contains(to_text(endpoint)));
  }
};

/// It is never destroyed, because connecting threads may outlive `main`.
TunnelKnowledge& tunnel_knowledge() {
  static auto* const known = new TunnelKnowledge;
  return *known;
}

std::string_view either_variable(const char* lower, const char* upper) {
  const auto* value = std::getenv(lower);
  value = value != nullptr && *value != 0 ? value : std::getenv(upper);
  return value != nullptr ? value : "";
}

bool is_excepted(std::string_view host, std::string_view no_proxy) {
  return std::ranges::any_of(split_at_any(no_proxy, ", "), [host](const std::string& entry) {
    const auto domain =
        ascii_lower(entry.substr(std::min(entry.size(), entry.find_first_not_of("*."))));
    return entry == "*" || host == domain || host.ends_with("." + domain);
  });
}

}  // namespace

std::optional<HttpProxy> proxy_for(std::string_view host, std::string_view proxy,
                                   std::string_view no_proxy) {
  constexpr std::string_view scheme = "http://";
  proxy.remove_prefix(ascii_lower(proxy).starts_with(scheme) ? scheme.size() : 0);
  if (proxy.find("://") != std::string_view::npos || is_excepted(ascii_lower(host), no_proxy)) {
    return std::nullopt;
  }
  const auto at = proxy.rfind('@');
  const auto credentials = proxy.substr(0, at == std::string_view::npos ? 0 : at);
  proxy.remove_prefix(at == std::string_view::npos ? 0 : at + 1);
  const std::string address(proxy.substr(0, proxy.find('/')));
  const bool has_port = !address.ends_with(']') && address.find(':') != std::string::npos;
  const auto endpoint = parse_endpoint(has_port ? address : address + ":1080");  // As curl does.
  if (!endpoint || address.empty()) {
    return std::nullopt;
  }
  return HttpProxy{endpoint.value(),
                   percent_decoded(credentials).value_or(std::string(credentials))};
}

void know_servers(const seal::NodeList& nodes) {
  auto& known = tunnel_knowledge();
  const std::lock_guard lock(known.mutex);
  known.listed.clear();
  for (const auto& node : nodes.nodes) {
    for (const auto* endpoints : {&node.control, &node.data}) {
      for (const auto& endpoint : *endpoints) {
        known.listed.insert(to_text(endpoint));
      }
    }
  }
}

void know_servers(const std::vector<seal::Endpoint>& endpoints) {
  auto& known = tunnel_knowledge();
  const std::lock_guard lock(known.mutex);
  for (const auto& endpoint : endpoints) {
    known.unlisted.insert(to_text(endpoint));
  }
}

bool is_listed_server(const seal::Endpoint& endpoint) {
  auto& known = tunnel_knowledge();
  const std::lock_guard lock(known.mutex);
  return known.listed.contains(to_text(endpoint));
}

void forbid_tunnels() {
  auto& known = tunnel_knowledge();
  const std::lock_guard lock(known.mutex);
  known.is_forbidden = true;
}

std::vector<seal::Endpoint> with_local_way(std::vector<seal::Endpoint> endpoints) {
  auto& known = tunnel_knowledge();
  const std::lock_guard lock(known.mutex);
  const auto here = std::ranges::find_if(endpoints, [&known](const seal::Endpoint& each) {
    return known.is_public_server(each) && is_claimed(each);
  });
  if (here != endpoints.end()) {
    endpoints.insert(known.is_forbidden ? endpoints.begin() : endpoints.end(),
                     {"127.0.0.1", here->port});
  }
  return endpoints;
}

void recall_edge(const std::filesystem::path& folder) {
  const auto text = read_trimmed_file(folder / edge_file, edge::tunnel_line_bytes_max);
  if (!text) {
    return;
  }
  const bool has_port = text.value().find(':') != std::string::npos;
  if (const auto endpoint = parse_endpoint(text.value() + (has_port ? "" : ":443"))) {
    auto& known = tunnel_knowledge();
    const std::lock_guard lock(known.mutex);
    known.edge = endpoint.value();
  }
}

void remember_edge(const std::filesystem::path& folder, const edge::EdgeService& service) {
  const seal::Endpoint told{service.domain, service.port};
  auto& known = tunnel_knowledge();
  std::unique_lock lock(known.mutex);
  if (std::exchange(known.edge, told) != told) {
    lock.unlock();
    std::ignore = write_file(folder / edge_file, to_text(told) + "\n", 0644);
  }
}

std::optional<TunnelRoute> tunnel_route_to(const std::vector<seal::Endpoint>& endpoints) {
  auto& known = tunnel_knowledge();
  const std::lock_guard lock(known.mutex);
  const auto server = std::ranges::find_if(endpoints, [&known](const seal::Endpoint& each) {
    return !known.is_forbidden && known.is_public_server(each);
  });
  if (server == endpoints.end()) {
    return std::nullopt;
  }
  TunnelRoute route{*server, known.edge.value_or(seal::Endpoint{server->host, 443})};
  if (known.edge && !numeric_address(route.edge)) {
    route.edge.host.insert(0, edge::tunnel_label);  // Only the domain's wildcard surely resolves.
  }
  route.proxy = proxy_for(route.edge.host, either_variable("https_proxy", "HTTPS_PROXY"),
                          either_variable("no_proxy", "NO_PROXY"));
  route.head_start =
      known.tunnelled.contains(to_text(*server)) ? later_head_start : first_head_start;
  return route;
}

void remember_way(const TunnelRoute& route, bool is_tunnelled) {
  auto& known = tunnel_knowledge();
  const std::lock_guard lock(known.mutex);
  if (is_tunnelled) {
    known.tunnelled.insert_or_assign(to_text(route.server), route);
  } else if (known.tunnelled.contains(to_text(route.server))) {
    known.tunnelled.clear();  // The machine is in another network.
  }
}

std::optional<TunnelRoute> tunnel_in_use() {
  auto& known = tunnel_knowledge();
  const std::lock_guard lock(known.mutex);
  return known.tunnelled.empty() ? std::nullopt : std::optional(known.tunnelled.begin()->second);
}

std::string to_text(const TunnelRoute& route) {
  const auto& host = route.edge.host;
  return fmt::format(
      "port {} of {}{}", route.edge.port,
      host.starts_with(edge::tunnel_label) ? host.substr(edge::tunnel_label.size()) : host,
      route.proxy ? ", through the proxy " + to_text(route.proxy->endpoint) : "");
}

}  // namespace hearth
