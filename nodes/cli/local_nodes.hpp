#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/link/list_fetch.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace hearth::cli {

/// LocalNode is a data folder on this machine, with the files of the cluster that it belongs to.
struct LocalNode {
  std::string role;  ///< One of `role_names()`, or "client" for the keys of commands.
  std::filesystem::path data;
  std::filesystem::path cluster_file;  ///< Empty for a standalone home.
  std::filesystem::path node_list;
  std::string url = {};  ///< Of a running gateway or home of this user.
};

/// The nodes in `data`: the folder of one node, of `hearth serve` or of `hearth up`. If `data` is
/// empty: this user's running nodes, then the usual folders of the roles that do not run. It takes
/// no lock and changes no folder. Errors: `not_found`, `not_readable`, `format_newer`.
[[nodiscard]] Result<std::vector<LocalNode>> find_local_nodes(const std::filesystem::path& data);

/// The cluster of `node` with the newest list that its files, its data folder or the servers have.
/// Without a data folder the servers are asked only about a delegated list, whose file falls
/// behind. Blocks for at most 2 s. Errors: those of `load_cluster` and `load_node_list`.
[[nodiscard]] Result<FetchedCluster> newest_list_of(const LocalNode& node);

/// Likewise for what a person names: `place` is a list's file, a data folder, or empty for the list
/// that this machine follows. `cluster_file` is empty for the one that belongs to it.
[[nodiscard]] Result<FetchedCluster> newest_list_at(const std::string& place,
                                                    const std::string& cluster_file);

/// The data folder that `hearth ROLE` would use. Errors: those of its settings.
[[nodiscard]] Result<std::filesystem::path> configured_folder(const std::string& role);

}  // namespace hearth::cli
