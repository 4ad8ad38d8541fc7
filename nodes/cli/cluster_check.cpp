#include "nodes/cli/cluster_check.hpp"

#include "nodes/cli/doctor/browser_path.hpp"
#include "nodes/cli/doctor/network_steps.hpp"
#include "nodes/cli/doctor/server_load.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cli/node_status.hpp"
#include "nodes/cli/trust/root_commands.hpp"
#include "nodes/cluster/admin/last_export.hpp"
#include "nodes/cluster/admin/server_files.hpp"
#include "nodes/cluster/events/event_dump.hpp"
#include "nodes/cluster/roles/server_overview.hpp"
#include "nodes/common/client/api_client.hpp"
#include "nodes/common/health/connection_tracking.hpp"
#include "nodes/common/health/disk_health.hpp"
#include "nodes/common/process/operator_socket.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <map>
#include <optional>

namespace hearth::cli {
namespace {

std::optional<exports::LastExport> newest_local_export(const ClusterClient& client) {
  std::optional<exports::LastExport> newest;
  for (const auto& folder : client.folders()) {
    const auto last = exports::read_last_export(folder);
    newest = last && (!newest || last->time > newest->time) ? last : newest;
  }
  return newest;
}

Json overview_at(const ClusterClient& client) {
  const auto told = ask_server_overview(client.folders().front());
  return input::json_or_null<Json>(told ? told.value() : "");
}

bool does_another_directory_export(const ClusterClient& client) {
  return flag_at(overview_at(client), "exportedElsewhere");
}

/// What the loss of one server would stop, although there are several. Call it only while
/// all are well, or a server that is down would be taken for one that lacks something.
void add_dependence_warnings(ClusterCheck& found, const ClusterClient& client) {
  const auto overview = overview_at(client);
  std::map<std::string, std::size_t> running;
  for (const auto& server : list_at(overview, "servers")) {
    running[text_at(server, "role")] += flag_at(server, "up") ? 1U : 0U;
  }
  if (running["edge"] > 1) {
    std::ranges::move(doctor::single_edge_warnings(found.nodes),
                      std::back_inserter(found.warnings));
  }
  const auto last = newest_local_export(client);
  if (exports::server_above(client.folders().front()) && running["directory"] > 1 && last &&
      last->has_succeeded && !flag_at(overview, "exportedElsewhere")) {
    found.warnings.emplace_back(
        "only this server exports the accounts, so the exports stop while it is down: enable "
        "hearth-export.timer on the others too");
  }
}

/// A super-peer dials the directories, so they do not notice that its own address leads nowhere.
void add_port_problems(ClusterCheck& found) {
  doctor::NetworkSteps network;
  for (const auto& port : network.closed_super_peer_ports(found.nodes)) {
    found.problems.push_back(
        {health::Check::service,
         fmt::format("the public address {} accepts no connection from this machine: check the "
                     "firewall, the DNS record and the super-peer's --public",
                     port)});
  }
  if (const auto note = network.router_note(); note && found.problems.empty()) {
    found.warnings.push_back(note->detail + ": " + note->remedy);
  }
}

void add_path_problem(ClusterCheck& found, const std::string& cluster) {
  const auto path = doctor::path_to_edges(found.nodes, cluster);
  if (!path || path->remedy.empty()) {
    return;
  }
  const bool has_super_peer =
      std::ranges::count(found.nodes.nodes, Role::super_peer, &seal::ListedNode::role) > 0;
  if (path->status == doctor::Status::warning && !has_super_peer) {
    found.problems.push_back({health::Check::service,
                              "no super-peer is left, so nothing plays: start one, and look at its "
                              "log if it cannot join"});
  } else if (path->status == doctor::Status::warning) {
    found.problems.push_back({health::Check::service, path->detail + ": " + path->remedy});
  } else {
    found.warnings.push_back(path->detail + ": " + path->remedy);
  }
}

/// Phones play without the site, so its troubles are only warnings.
void add_site_warnings(ClusterCheck& found, const std::filesystem::path& folder) {
  const auto server = exports::server_above(folder);
  const auto edge = server ? node_status(*server / "edge") : NodeStatus();
  for (const auto& each : edge ? edge.value().problems : std::vector<NodeProblem>()) {
    if (each.check == "site") {
      found.warnings.push_back(each.message);
    }
  }
}

}  // namespace

Result<ClusterCheck> ClusterCheck::ask_directory(const ClusterClient& client) {
  HEARTH_TRY_VALUE(told, client.problems());
  ClusterCheck found;
  if (const auto last = newest_local_export(client);
      last || !does_another_directory_export(client)) {
    found.warnings = health::export_warnings(last, wall_now());
  }
  if (const auto advice = conntrack_advice()) {
    found.warnings.push_back(*advice);
  }
  for (const auto& each : told) {
    if (each.text.starts_with(OperatorSocket::warning_prefix)) {
      found.warnings.push_back(each.text.substr(OperatorSocket::warning_prefix.size()));
    } else {
      found.problems.push_back(each);
    }
  }
  for (const auto& folder : client.folders()) {
    const auto server = exports::server_above(folder);
    if (server && is_there(*server / exports::saved_edge) && !is_in_use(*server / "edge")) {
      found.problems.push_back(
          {health::Check::up,
           "this server has a domain, but its edge does not run, so phones cannot connect through "
           "it: read the log of `hearth serve`, and restart it"});
    }
  }
  return found;
}

ClusterCheck ClusterCheck::probe(const ClusterClient& client, bool is_content) {
  ClusterCheck found;
  found.problems = health::findings_in(ConnectionTracking(0).checks());
  const auto folder = client.folders().front();
  if (const auto known = newest_list_at(folder.string(), "")) {
    found.nodes = known.value().nodes.list;
    if (is_content && found.problems.empty()) {
      add_port_problems(found);
    }
    add_path_problem(found, founding_name(known.value().nodes.bytes, known.value().cluster.roots));
    std::ranges::move(doctor::troubled_servers(found.nodes), std::back_inserter(found.problems));
    if (is_content && found.problems.empty()) {
      add_dependence_warnings(found, client);
    }
    for (const auto& text : root_change_findings(known.value().nodes.bytes, folder)) {
      found.problems.push_back({health::Check::service, text});
    }
  }
  add_site_warnings(found, folder);
  if (const auto warning = root_keys_warning(folder)) {
    found.warnings.push_back(*warning);
  }
  const auto store = ask_event_store(folder);
  if (const auto full = disk_problem(exports::server_above(folder).value_or(folder),
                                     store ? store.value() : "")) {
    found.problems.push_back({health::Check::disk, *full});
  }
  if (const auto finding = health::export_finding(newest_local_export(client), wall_now())) {
    found.problems.push_back({health::Check::export_old, *finding});
  }
  return found;
}

void ClusterCheck::add(const ClusterCheck& probed) {
  for (const auto& each : probed.problems) {
    // The directory and the probe may both have met an outdated server.
    if (std::ranges::count(problems, each.text, &health::Finding::text) == 0) {
      problems.push_back(each);
    }
  }
  std::ranges::copy(probed.warnings, std::back_inserter(warnings));
  nodes = probed.nodes;
}

}  // namespace hearth::cli
