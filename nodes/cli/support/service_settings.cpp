#include "nodes/cli/support/service_settings.hpp"

#include "nodes/cli/local_nodes.hpp"
#include "nodes/cluster/admin/server_entry.hpp"
#include "nodes/cluster/admin/server_files.hpp"
#include "nodes/cluster/roles/service_files.hpp"
#include "nodes/cluster/roles/store_settings.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/launch/server_edge.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utility>
#include <vector>

namespace hearth::cli {
namespace {

/// Names, and values as JSON, which is TOML too.
using ShownSettings = std::vector<std::pair<std::string_view, std::string>>;

std::string domain_value(const edge::EdgeService& service) {
  return json_text(service.domain.empty() ? "off"
                                          : fmt::format("{}:{}", service.domain, service.port));
}

ShownSettings agreed_settings(const LocalNode& node, const Cluster& cluster,
                              const seal::NodeList& list) {
  const directory::ServiceView service(stored_service_record(node.data));
  const auto record = service.record();
  return {{"domain", domain_value(record.edges)},
          {"store", json_text(record.settings.store.text)},
          {"certificates", json_text(record.settings.certificates.text)},
          {"quota_bytes", std::to_string(service.quota_bytes().value_or(cluster.quota_bytes))},
          {"groups", std::to_string(cluster.groups)},
          {"needs_invitation", json_bool(!list.sign_up_key.is_zero())},
          {"renews_node_list", json_bool(list.is_delegated())}};
}

Result<ShownSettings> own_settings(const std::filesystem::path& server, const Cluster& cluster,
                                   const seal::NodeList& list) {
  ServeFlags remembered;
  remembered.data = server.string();
  HEARTH_TRY_VALUE(edge, ServerEdge::choose(remembered));
  HEARTH_TRY_VALUE(store, shared_store_location(server, ""));
  HEARTH_TRY_VALUE(own, load_identity(server / "directory" / "identity"));
  const auto servers = servers_of(list);
  const auto entry = std::ranges::find(servers, own.id, &ServerEntry::id);
  const bool is_listed = entry != servers.end();
  return ShownSettings{{"public", json_text(is_listed ? to_text(entry->address) : "")},
                       {"region", json_text(is_listed ? entry->region : "")},
                       {"domain", domain_value(edge.service)},
                       {"edge_listen", json_text(edge.listen ? to_text(*edge.listen) : "")},
                       {"site_listen", json_text(edge.site_listen)},
                       {"trusted_proxies", json_text(fmt::to_string(fmt::join(edge.proxies, ",")))},
                       {"store", json_text(store)},
                       {"quota_bytes", std::to_string(cluster.quota_bytes)}};
}

}  // namespace

Result<void> show_service_settings(const std::string& data, bool json) {
  HEARTH_TRY_VALUE(nodes, find_local_nodes(data));
  const auto node = std::ranges::find(nodes, "directory", &LocalNode::role);
  if (node == nodes.end()) {
    return Error{ErrorCode::not_found,
                 "no server is here: name the folder of `hearth serve` or a directory with --data"};
  }
  HEARTH_TRY_VALUE(cluster, load_cluster(node->cluster_file));
  HEARTH_TRY_VALUE(filed, load_node_list(node->node_list, cluster));
  const auto list = newest_node_list(filed, node->data, cluster).list;
  std::vector sections{std::pair("service", agreed_settings(*node, cluster, list))};
  if (const auto server = exports::server_above(node->data)) {
    HEARTH_TRY_VALUE(own, own_settings(*server, cluster, list));
    sections.emplace_back("server", std::move(own));
  }
  ShownSettings objects;
  std::string toml;
  for (const auto& [name, settings] : sections) {
    objects.emplace_back(name, json_object(settings));
    toml += fmt::format("{}[{}]\n", toml.empty() ? "" : "\n", name);
    for (const auto& [key, value] : settings) {
      toml += fmt::format("{} = {}\n", key, value);
    }
  }
  fmt::print("{}", json ? json_object(objects) + "\n" : toml);
  return {};
}

}  // namespace hearth::cli
