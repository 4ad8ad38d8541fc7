#include "nodes/cluster/admin/service_findings.hpp"

#include "nodes/cluster/admin/server_entry.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::cli {

health::ServiceFindings service_findings(const directory::ServiceState& state) {
  return health::service_findings(state, [&list = state.nodes](const NodeId& id) {
    const auto* node = list.find(id);
    return node == nullptr ? to_text(id).substr(0, 8) : host_of(*node, list);
  });
}

std::string host_of(const seal::ListedNode& node, const seal::NodeList& list) {
  auto address = node.control.front();
  const auto shares_host = [&](const seal::ListedNode& other) {
    return other.role == node.role && other.id() != node.id() &&
           other.control.front().host == address.host;
  };
  if (std::none_of(list.nodes.begin(), list.nodes.end(), shares_host)) {
    return address.host;
  }
  for (const auto& server : servers_of(list)) {
    if (server.id() == node.id() && server.super_peer != PublicKeys{}) {
      address = server.address;
    }
  }
  return to_text(address);
}

std::string region_shown(const std::string& region, const seal::NodeList& list) {
  const auto first = std::ranges::find(list.nodes, region, &seal::ListedNode::region);
  return region.starts_with("site-") && first != list.nodes.end() ? host_of(*first, list) : region;
}

std::string with_hosts(std::string text, const seal::NodeList& list) {
  for (const auto& node : list.nodes) {
    const auto id = fmt::format(" ({:.8})", to_text(node.id()));
    const auto label = node.region + id;
    auto at = text.find(label);
    const bool is_made_up = node.region.starts_with("site-");
    if (at == std::string::npos || (!is_made_up && node.control.front().host == "127.0.0.1")) {
      continue;
    }
    const auto named = is_made_up ? host_of(node, list) + id : label + " at " + host_of(node, list);
    for (; at != std::string::npos; at = text.find(label, at + named.size())) {
      text.replace(at, label.size(), named);
    }
  }
  return text;
}

}  // namespace hearth::cli
