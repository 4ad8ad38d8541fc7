#include "nodes/cluster/roles/server_overview.hpp"

#include "nodes/cluster/admin/server_entry.hpp"
#include "nodes/cluster/admin/service_findings.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/program/version.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::cli {
namespace {

constexpr const char* overview_folder = "overview";
/// A directory answers from memory, so one that takes longer hangs, and the page asks another.
constexpr Millis overview_patience{1000};

/// The directory of the `hearth serve` to which `edge` belongs, or null. While that server is down,
/// only the region that it has made up tells.
const seal::ListedNode* server_of_edge(const NodeId& edge, const fleet::RosterState& known,
                                       const directory::ServiceState& service) {
  const auto found = known.edges.find(edge);
  const auto* issuer =
      found == known.edges.end() ? nullptr : service.nodes.find(found->second.issuer);
  if (issuer == nullptr) {
    return nullptr;
  }
  const auto voice = service.directories.find(issuer->id());
  const bool is_its_own = voice != service.directories.end()
                              ? voice->second.own_edge == edge
                              : found->second.renews_itself && issuer->region.starts_with("site-");
  return is_its_own ? issuer : nullptr;
}

std::string overview_refusal(const Error& why) {
  return json_object({{"error", json_text(why.detail)}});
}

}  // namespace

ServerOverview::ServerOverview(const NodeProcess& process, const directory::ServiceView& view,
                               const Roster& roster)
    : process_(process),
      view_(view),
      roster_(roster),
      cluster_name_(founding_name(process.signed_list(), process.roots())) {
  const auto answer = [this](std::uint64_t /*id*/,
                             std::string_view /*order*/) -> Result<std::optional<std::string>> {
    auto json = servers_json(true);
    if (json.size() > order_bytes_max) {
      json = servers_json(false);
    }
    if (json.size() > order_bytes_max) {
      return Error{ErrorCode::limit_reached, "the page shows about 700 servers: use Grafana"};
    }
    return std::optional(std::move(json));
  };
  const auto folder = process.data() / overview_folder;
  const auto made = make_folder(folder);
  if (auto desk = made ? OrderDesk::serve(folder, {answer, overview_refusal}) : made.error()) {
    desk_ = std::move(desk.value());
  } else {
    logs::warning("overview.off", desk.error().detail + ": the cluster's page cannot ask here");
  }
}

void ServerOverview::watch_leader(std::function<NodeId()> leader) {
  const std::lock_guard lock(mutex_);
  leaders_.push_back(std::move(leader));
}

std::string ServerOverview::servers_json(bool with_details) const {
  auto known = roster_.state();
  known.loads[process_.identity().id].release = version;
  const auto service = view_.state();
  std::map<NodeId, std::size_t> leads;
  const std::lock_guard lock(mutex_);
  for (const auto& leader : leaders_) {
    ++leads[leader()];
  }
  std::vector<std::string> servers;
  const auto add = [&](const NodeId& id, std::string_view role, const std::string& region,
                       bool is_up) {
    const auto load = is_up ? known.loads[id] : fleet::ServerLoad{};
    auto server = json_object({{"id", json_text(to_text(id).substr(0, 8))},
                               {"role", json_text(role)},
                               {"region", json_text(region_shown(region, service.nodes))},
                               {"up", json_bool(is_up)},
                               {"leads", std::to_string(is_up ? leads[id] : 0)},
                               {"homes", std::to_string(load.homes)},
                               {"streams", std::to_string(load.streams)}});
    if (with_details) {
      const auto* node =
          role == "edge" ? server_of_edge(id, known, service) : service.nodes.find(id);
      const auto host = node == nullptr ? known.loads[id].host : host_of(*node, service.nodes);
      server.back() = ',';
      server += json_object({{"host", json_text(printable(host))},
                             {"release", json_text(printable(load.release))},
                             {"drained", json_bool(load.is_draining)}})
                    .substr(1);
    }
    servers.push_back(std::move(server));
  };
  for (const auto& node : service.nodes.nodes) {
    add(node.id(), node.role == Role::directory ? "directory" : "super-peer", node.region,
        known.loads.contains(node.id()));
  }
  // The roster remembers an edge for weeks, but an autoscaler's edges come and go all day.
  const auto oldest =
      fleet::seconds_since_1970(process_.clock().now() - 2 * fleet::RosterMachine::note_period);
  for (const auto& [id, each] : known.edges) {
    const auto* issuer = service.nodes.find(each.issuer);
    const auto& told = known.loads[id].region;
    // The edge of a removed server has left with it. One with a token returns with a new permit.
    const bool has_left = each.is_forgotten || (each.renews_itself && issuer == nullptr);
    if (!has_left && each.noted_at >= oldest) {
      add(id, "edge", told.empty() && issuer != nullptr ? issuer->region : told,
          std::ranges::count(service.edges, id, &seal::EdgePermit::edge) > 0);
    }
  }
  const bool is_exported =
      std::ranges::any_of(known.loads, [](const auto& each) { return each.second.exports; });
  std::vector<std::string> without_edge;
  for (const auto& [id, voice] : service.directories) {
    if (voice.own_edge.is_zero()) {
      without_edge.push_back(json_text(to_text(id).substr(0, 8)));
    }
  }
  return json_object({{"name", json_text(cluster_name_)},
                      {"withoutEdge", json_array(without_edge)},
                      {"exportedElsewhere", json_bool(is_exported)},
                      {"domain", json_text(service.record.edges.domain)},
                      {"servers", json_array(servers)}});
}

EdgeHosts edge_hosts(const std::filesystem::path& data, const seal::NodeList& list) {
  const auto told = ask_server_overview(data);
  const auto overview = input::json_or_null<nlohmann::json>(told ? told.value() : "");
  const auto without = overview.is_object() ? overview.value("withoutEdge", nlohmann::json::array())
                                            : nlohmann::json::array();
  EdgeHosts hosts;
  for (const auto& server : servers_of(list)) {
    const bool lacks_edge = std::ranges::any_of(
        without, [&server](const auto& id) { return id == to_text(server.id()).substr(0, 8); });
    (lacks_edge ? hosts.without_edge : hosts.with_edge).push_back(server.address.host);
  }
  return hosts;
}

Result<std::string> ask_server_overview(const std::filesystem::path& data) {
  return give_order(data / overview_folder / OrderDesk::socket_name, "servers", overview_patience);
}

}  // namespace hearth::cli
