#include "nodes/cli/local_nodes.hpp"

#include "nodes/cluster/admin/list_signing.hpp"
#include "nodes/common/account/own_device.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/home/roles/home_folder.hpp"
#include "nodes/launch/role_settings.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>
#include <utility>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;
using LocalNodes = std::vector<LocalNode>;

/// Whether folders of this role hold the folders of several nodes.
bool holds_nodes(const Result<std::string>& role) {
  return role && (role.value() == "server" || role.value() == "up");
}

std::vector<RunningNode> announced(const std::string& role) {
  auto running = running_nodes(role);
  return running ? std::move(running.value()) : std::vector<RunningNode>();
}

LocalNode local_node(const std::string& role, const fs::path& data) {
  for (const auto& node : announced(role)) {
    std::error_code ignored;
    if ((!node.cluster_file.empty() || !node.url.empty()) &&
        fs::equivalent(node.data, data, ignored)) {
      return {role, data, node.cluster_file, node.node_list, node.url};
    }
  }
  if (is_standalone_home(data)) {
    return {role, data, {}, {}};
  }
  const auto above = (data / "..").lexically_normal();
  const auto folder = holds_nodes(role_of_folder(above)) ? above : data;
  if (is_there(folder / "cluster.toml")) {
    return {role, data, folder / "cluster.toml", folder / "node_list"};
  }
  if (std::find(role_names().begin(), role_names().end(), role) != role_names().end()) {
    if (const auto settings = load_role_settings(role, sources_of(role))) {
      return {role, data, settings.value().text("node.cluster"),
              settings.value().text("node.node_list")};
    }
  }
  return {role, data, account::place_of({}, "cluster.toml"), account::place_of({}, "node_list")};
}

Result<LocalNodes> nodes_in_folder(const fs::path& data) {
  const auto role = role_of_folder(data);
  if (!role) {
    return role.error().code == ErrorCode::not_found
               ? Error{ErrorCode::not_found, "no data folder: " + data.string()}
               : role.error();
  }
  if (!holds_nodes(role)) {
    return LocalNodes{local_node(role.value(), data)};
  }
  std::set<fs::path> folders;
  std::error_code error;
  for (fs::directory_iterator entry(data, error), end; !error && entry != end;
       entry.increment(error)) {
    folders.insert(entry->path());
  }
  LocalNodes nodes;
  for (const auto& folder : folders) {
    if (const auto inner = role_of_folder(folder)) {
      nodes.push_back(local_node(inner.value(), folder));
    }
  }
  return nodes;
}

std::vector<fs::path> usual_folders() {
  std::vector<fs::path> folders{default_data("server"), system_server_folder};
  for (const auto& role : role_names()) {
    const auto folder = configured_folder(role);
    folders.push_back(folder ? folder.value() : fs::path(default_data(role)));
  }
  const char* chosen = std::getenv("HEARTH_CLIENT_DATA");
  folders.push_back(chosen != nullptr && *chosen != '\0' ? fs::path(chosen)
                                                         : account::usual_folder());
  return folders;
}

Result<LocalNodes> nodes_of_machine() {
  LocalNodes nodes;
  std::set<std::string> roles;
  auto folders = usual_folders();
  for (const auto& role : role_names()) {
    for (const auto& node : announced(role)) {
      nodes.push_back(local_node(role, node.data));
      roles.insert(role);
      // The other process of the same server announces nothing if it is dead or hangs.
      if (role_folder(node.data.parent_path(), role) == node.data) {
        folders.insert(folders.begin(), node.data.parent_path());
      }
    }
  }
  Result<LocalNodes> nothing = LocalNodes();
  for (const auto& folder : folders) {
    const auto found = nodes_in_folder(folder);
    if (!found && found.error().code != ErrorCode::not_found) {
      nothing = found;
    }
    for (const auto& node : found ? found.value() : LocalNodes()) {
      if (roles.insert(node.role).second) {
        nodes.push_back(node);
      }
    }
  }
  return nodes.empty() ? nothing : nodes;
}

}  // namespace

Result<std::vector<LocalNode>> find_local_nodes(const fs::path& data) {
  if (data.empty()) {
    return nodes_of_machine();
  }
  HEARTH_TRY_VALUE(absolute, absolute_path(data));
  return nodes_in_folder(absolute);
}

Result<FetchedCluster> newest_list_of(const LocalNode& node) {
  HEARTH_TRY_VALUE(cluster, load_cluster(node.cluster_file));
  HEARTH_TRY_VALUE(loaded, load_node_list(node.node_list, cluster));
  auto list = node.data.empty() ? loaded : newest_node_list(loaded, node.data, cluster);
  if (!node.data.empty() || list.list.is_delegated()) {
    list = refresh_node_list(list, cluster, node.cluster_file.parent_path());
  }
  return FetchedCluster{cluster, std::move(list)};
}

Result<FetchedCluster> newest_list_at(const std::string& place, const std::string& cluster_file) {
  const auto path = account::place_of(place, "node_list");
  LocalNode holder{{}, {}, path.parent_path() / trust::cluster_file, path};
  if (std::error_code ignored; place.empty() || fs::is_directory(place, ignored)) {
    const auto found = find_local_nodes(place);
    if (found && !found.value().empty() && is_there(found.value().front().node_list)) {
      holder = found.value().front();
    }
  }
  if (!cluster_file.empty()) {
    holder.cluster_file = cluster_file;
  }
  return newest_list_of(holder);
}

Result<fs::path> configured_folder(const std::string& role) {
  HEARTH_TRY_VALUE(settings, load_role_settings(role, sources_of(role)));
  return absolute_path(settings.text("node.data"));
}

}  // namespace hearth::cli
