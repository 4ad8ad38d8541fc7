#include "nodes/cli/stress/find_target.hpp"

#include "messages/base/result.hpp"
#include "messages/base/user_folders.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cli/node_status.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/drills/stress/server_watch.hpp"

#include <fmt/format.h>
#include <set>
#include <utility>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

bool is_running_up(const fs::path& folder) {
  const auto role = role_of_folder(folder);
  return role && role.value() == "up" && is_in_use(folder);
}

Result<fs::path> find_up_folder(const std::string& data) {
  if (!data.empty()) {
    if (is_running_up(data)) {
      return fs::path(data);
    }
    return Error{ErrorCode::not_found,
                 fmt::format("no `hearth up` runs in {}: start it, or name another environment "
                             "with --join INVITATION",
                             data)};
  }
  HEARTH_TRY_VALUE(directories, running_nodes("directory"));
  std::set<std::string> folders;
  for (const auto& directory : directories) {
    if (is_running_up(directory.data.parent_path())) {
      folders.insert(directory.data.parent_path().string());
    }
  }
  if (folders.empty()) {
    return Error{ErrorCode::unreachable,
                 "no `hearth up` is running: start one, or name another environment with --join "
                 "INVITATION and --metrics URL"};
  }
  if (folders.size() > 1) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("several `hearth up` are running: choose one of {} with --data",
                             fmt::join(folders, ", "))};
  }
  return fs::path(*folders.begin());
}

Result<stress::Target> target_of_up(const std::string& data) {
  HEARTH_TRY_VALUE(folder, find_up_folder(data));
  HEARTH_TRY_VALUE(nodes, find_local_nodes(folder));
  stress::Target target;
  for (const auto& node : nodes) {
    const auto is_server = is_server_role(node.role) || node.role == "edge";
    if (const auto status = is_server ? node_status(node.data) : NodeStatus();
        status && !status.value().admin.empty()) {
      target.metrics_urls.push_back("http://" + status.value().admin + "/metrics");
    }
  }
  HEARTH_TRY_VALUE(
      cluster, newest_list_of({"directory", {}, folder / "cluster.toml", folder / "node_list"}));
  target.cluster = std::move(cluster);
  return target;
}

Result<stress::Target> target_of_invitation(const std::string& join) {
  HEARTH_TRY_VALUE(invitation, read_invitation(join));
  HEARTH_TRY_VALUE(cluster, fetch_cluster(invitation));
  const auto& secret = invitation.secret;
  const auto& key = cluster.nodes.list.sign_up_key;
  if (!key.is_zero() && seal::sign_up_key_of(secret) != key) {
    return Error{ErrorCode::not_allowed,
                 "this invitation was replaced or is mistyped: `hearth invite` prints the current "
                 "one on the server"};
  }
  return stress::Target{std::move(cluster), secret, {}, {}};
}

}  // namespace

Result<stress::Target> find_stress_target(const StressTargetFlags& flags) {
  std::vector<std::string> urls;
  for (const auto& typed : flags.metrics) {
    HEARTH_TRY_VALUE(url, stress::metrics_url(typed));
    urls.push_back(std::move(url));
  }
  auto target = flags.join.empty() ? target_of_up(flags.data) : target_of_invitation(flags.join);
  HEARTH_TRY(target);
  if (!urls.empty()) {
    target.value().metrics_urls = std::move(urls);
  }
  const auto name = cluster_name_of(fingerprint_of(target.value().cluster.cluster.roots));
  HEARTH_TRY_VALUE(
      state, absolute_path(flags.state.empty() ? user_folder(UserFolder::data) / "stress" / name
                                               : fs::path(flags.state)));
  target.value().state = std::move(state);
  return target;
}

}  // namespace hearth::cli
