#include "nodes/launch/succession.hpp"

#include "nodes/cluster/admin/known_edges.hpp"
#include "nodes/cluster/admin/list_signing.hpp"
#include "nodes/cluster/admin/member_change.hpp"
#include "nodes/cluster/roles/roles.hpp"
#include "nodes/common/support/config/cluster_file.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/program/exit_code.hpp"

#include <system_error>
#include <utility>

namespace hearth::cli::up {

namespace fs = std::filesystem;

namespace {

/// The runbook's first step: a directory that stays signs the cluster's own edge anew. The
/// supervisor is blocked meanwhile, and a drill waits 5 s for its answers.
void keep_own_edge(const fs::path& data, const NodeId& leaves, const seal::NodeList& nodes) {
  constexpr Millis patience{4000};
  const auto edge = load_identity(data / "edge" / "identity");
  std::error_code ignored;
  for (fs::directory_iterator folder(data, ignored), end; edge && folder != end;
       folder.increment(ignored)) {
    const auto known = find_known_edge(known_edges(folder->path()), to_text(edge.value().id));
    const auto keys = load_identity(folder->path() / "identity");
    if (known && known.value().issuer == leaves && keys && keys.value().id != leaves &&
        is_in_use(folder->path())) {
      if (const auto kept = sign_edges(folder->path(), nodes, {known.value()}, patience); !kept) {
        write_stderr("up: " + kept.error().detail + "\n");
      }
      return;
    }
  }
}

}  // namespace

Result<std::vector<std::string>> renew_node(const fs::path& data, ProcessPlan& plan, WallTime now) {
  const trust::ListOrder order{data / trust::cluster_file, data / trust::root_files.front(),
                               data / "node_list"};
  const auto cluster = load_cluster(order.cluster);
  auto listed = cluster ? load_node_list(order.list, cluster.value()) : cluster.error();
  if (!listed) {
    return listed.error();
  }
  keep_own_edge(data, plan.id, listed.value().list);
  std::error_code ignored;  // What cannot be removed is found by whoever makes the folder anew.
  fs::remove_all(plan.data, ignored);
  const auto identity = init_node_folder(plan.data, plan.role);
  if (!identity) {
    return identity.error();
  }
  const auto old = plan.id;
  auto nodes = listed.value().list.nodes.get();
  for (auto& node : nodes) {
    if (node.id() == old) {
      node.keys = identity.value().keys;
    }
  }
  if (const auto done = trust::sign_nodes(order, std::move(nodes), now); !done) {
    return done.error();
  }
  plan.id = identity.value().id;  // Not before it is listed: the next try looks for the old one.
  if (plan.role != "directory") {
    return std::vector<std::string>{};
  }
  return std::vector<std::string>{"take-place", "--data", plan.data.string(), "--old",
                                  to_text(old), "--new",  to_text(plan.id)};
}

Result<void> take_place(const fs::path& data, const std::string& old, const std::string& next) {
  const auto leaves = NodeId::parse(old);
  const auto joins = NodeId::parse(next);
  if (!leaves || !joins) {
    return Error{ErrorCode::value_invalid, "a node id has 64 hexadecimal digits"};
  }
  const auto client = ClusterClient::find(data);
  const auto surveys = client ? client.value().survey_all() : client.error();
  if (!surveys) {
    return surveys.error();
  }
  const replication::MemberGoal goal{replication::GoalKind::replace, *joins, *leaves};
  const auto groups = groups_to_change(surveys.value(), goal);
  if (!groups && groups.error().code == ErrorCode::not_found) {
    return {};  // The old one had no place.
  }
  return groups ? change_members(client.value(), groups.value(), goal,
                                 [](const std::string& step) { write_stderr(step + "\n"); })
                : groups.error();
}

}  // namespace hearth::cli::up
