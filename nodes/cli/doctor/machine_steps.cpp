#include "nodes/cli/doctor/machine_steps.hpp"

#include "actors/health/node_list_expiry.hpp"
#include "nodes/cli/node_status.hpp"
#include "nodes/cluster/admin/cluster_client.hpp"
#include "nodes/common/account/own_device.hpp"
#include "nodes/common/health/disk_health.hpp"
#include "nodes/common/process/operator_socket.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/process/system_clock.hpp"
#include "nodes/common/sandbox/kernel_check.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <utility>

namespace hearth::cli::doctor {
namespace {

constexpr const char* how_to_join =
    "run `hearth home --join INVITATION` or, without a server, `hearth home --lan auto` on the PC "
    "with the media, `hearth gateway --join "
    "INVITATION` on another computer, or `hearth serve --public HOST` on a server; name the folder "
    "of a stopped process with --data";

/// A home has no keys to play with, so those of this user's commands are examined with it.
Result<std::vector<LocalNode>> nodes_to_examine(const std::filesystem::path& data) {
  auto found = find_local_nodes(data);
  const auto demo = account::usual_folder().parent_path() / "up";
  if (found && found.value().empty() && data.empty() && is_there(demo)) {
    return find_local_nodes(demo);
  }
  if (found && found.value().size() == 1 && found.value().front().role == "home") {
    if (const auto keys = find_local_nodes(account::usual_folder())) {
      found.value().insert(found.value().end(), keys.value().begin(), keys.value().end());
    }
  }
  return found;
}

/// /readyz omits the servers that disagree with the service, so a healthy directory is asked too.
std::vector<NodeProblem> problems_of_server(const LocalNode& node, const NodeStatus& status) {
  if (node.role != "directory" || !status.problems.empty()) {
    return status.problems;
  }
  const auto client = ClusterClient::find(node.data);
  if (!client) {
    return {};
  }
  const auto lines = client.value().problems();
  for (const auto& line : lines ? lines.value() : std::vector<health::Finding>()) {
    if (!line.text.starts_with(OperatorSocket::warning_prefix)) {
      return {{"service", line.text}};
    }
  }
  return {};
}

/// A standalone home is examined if it is all that there is, or if nothing of a cluster runs and it
/// does.
const LocalNode* standalone_among(const std::vector<LocalNode>& nodes, bool is_named) {
  const LocalNode* home = nullptr;
  for (const auto& node : nodes) {
    const bool runs = is_in_use(node.data);
    if (!node.cluster_file.empty() && runs) {
      return nullptr;
    }
    if (home == nullptr && node.cluster_file.empty() && (runs || is_named || nodes.size() == 1)) {
      home = &node;
    }
  }
  return home;
}

}  // namespace

Verdict not_running(const LocalNode& node) {
  const auto above = node.data.parent_path();
  const auto role = role_of_folder(above);
  const std::string command = !role ? node.role : role.value() == "server" ? "serve" : role.value();
  const auto detail = fmt::format("the {} in {} does not run", node.role, node.data.string());
  if (role && is_in_use(above)) {
    return {Status::broken, detail, fmt::format("the log of `hearth {}` says why", command)};
  }
  return {Status::broken, detail,
          fmt::format("start its service, or run `hearth {} --data '{}'`{}", command,
                      (role ? above : node.data).string(),
                      role || is_server_role(node.role) || node.role == "edge"
                          ? ""
                          : "; if it shows a code, approve that with `hearth pair CODE`")};
}

Verdict MachineSteps::joined(const std::filesystem::path& data) {
  const auto found = nodes_to_examine(data);
  if (!found) {
    return {Status::broken, found.error().detail,
            "run this as the user who owns the data folder, and check --data"};
  }
  if (const auto* home = standalone_among(found.value(), !data.empty())) {
    nodes_.push_back(*home);
    return {Status::skipped, "the home in " + home->data.string() + " is standalone"};
  }
  Result<Cluster> chosen = Error{ErrorCode::not_found, "this machine has joined no server"};
  std::set<std::string> roles;
  std::string others;
  for (const auto& node : found.value()) {
    const auto own = load_cluster(node.cluster_file);
    chosen = chosen ? chosen : own;
    const bool is_of_chosen = own && own.value().roots == chosen.value().roots;
    if (is_of_chosen && (roles.insert(node.role).second || is_server_role(node.role))) {
      nodes_.push_back(node);
    } else {
      others += (others.empty() ? "; use --data to examine " : ", ") + node.data.string();
    }
  }
  if (!chosen) {
    return {Status::broken, chosen.error().detail, how_to_join};
  }
  return {Status::ok,
          fmt::format("cluster {}, as {}{}", chosen.value().name, fmt::join(roles, ", "), others)};
}

const LocalNode* MachineSteps::find(std::string_view role) const {
  const auto found = std::find_if(nodes_.begin(), nodes_.end(),
                                  [role](const auto& node) { return node.role == role; });
  return found == nodes_.end() ? nullptr : &*found;
}

std::optional<Verdict> MachineSteps::kernel() const {
  if (!nodes_.empty() && find("home") == nullptr) {
    return std::nullopt;
  }
  if (const auto fit = sandbox::check_kernel(); !fit) {
    return verdict_on(Status::broken, fit.error().detail);
  }
  return std::nullopt;
}

Verdict MachineSteps::node_list() {
  auto known = newest_list_of(nodes_.front());
  if (!known) {
    return {Status::broken, known.error().detail,
            "copy the file node_list from any other machine of this cluster"};
  }
  list_ = known.value().nodes.list;
  if (are_other_roots_offered(known.value().nodes, nodes_.front().cluster_file.parent_path())) {
    return {Status::warning, "a server claims new root keys that the old ones have not signed",
            "ask the service's operator whether that is true. If it is, type `hearth node trust "
            "INVITATION` with their new invitation"};
  }
  if (const auto warning = expiry_warning(list_, SystemClock().now())) {
    return verdict_on(Status::warning, *warning);
  }
  return {Status::ok,
          fmt::format("serial {}, valid until {}", list_.serial, time_text(list_.not_after))};
}

Verdict MachineSteps::server() const {
  Verdict verdict{Status::skipped, "this machine is not a server"};
  for (const auto& node : nodes_) {
    if (!is_server_role(node.role) && node.role != "edge") {
      continue;
    }
    if (!is_in_use(node.data)) {
      return not_running(node);
    }
    if (const auto full = disk_problem(node.data)) {
      return verdict_on(Status::warning, *full);
    }
    verdict = {Status::ok, "its processes run"};
  }
  return verdict;
}

Verdict MachineSteps::cluster() const {
  Verdict verdict{Status::skipped, "this machine is not a server"};
  for (const auto& node : nodes_) {
    if (!is_server_role(node.role) && node.role != "edge") {
      continue;
    }
    const auto status = node_status(node.data);
    if (!status) {
      return {Status::broken, status.error().detail, "check the data folder's owner and modes"};
    }
    auto problems = problems_of_server(node, status.value());
    std::stable_partition(problems.begin(), problems.end(), [](const auto& problem) {
      const auto& [name, text] = problem;
      return name == "quorum";
    });
    for (const auto& [check, message] : problems) {
      if (check != "node_list") {
        return {check == "quorum" ? Status::broken : Status::warning, message,
                "`hearth cluster check` lists every problem with its remedy"};
      }
    }
    verdict = {Status::ok, "the processes of this server report no problem"};
  }
  return verdict;
}

}  // namespace hearth::cli::doctor
