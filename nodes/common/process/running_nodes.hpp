#pragma once

#include "messages/base/result.hpp"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::cli {

/// A node of this user that runs on this machine.
struct RunningNode {
  std::string cluster;  ///< A key of its trust root: tells clusters apart.
  std::filesystem::path data;
  std::filesystem::path cluster_file = {};  ///< Empty if the node does not announce it.
  std::filesystem::path node_list = {};     ///< Likewise.
  std::string url = {};                     ///< Of the API of a gateway or home.
};

/// The data folder of the systemd unit of `hearth serve`.
inline constexpr const char* system_server_folder = "/var/lib/hearth/server";

/// Whether `role` is "directory" or "super-peer".
[[nodiscard]] bool is_server_role(std::string_view role);

/// The folder of `role` in `data` if that is the folder of `hearth serve`, otherwise `data`.
[[nodiscard]] std::filesystem::path role_folder(const std::filesystem::path& data,
                                                std::string_view role);

/// Where nodes of `role` announce themselves. Homes and gateways use a subfolder of the runtime
/// folder, because commands take every gateway's entry in the folder itself for an API and token.
[[nodiscard]] std::filesystem::path announcement_folder(std::string_view role);

/// Those of `role`, in the order of their ids. If there are none, that of the systemd unit, where
/// this user may open its folder. Errors: those of `ask_runtime_sockets`.
[[nodiscard]] Result<std::vector<RunningNode>> running_nodes(std::string_view role);

/// Their data folders, for people who have to choose one.
[[nodiscard]] std::string folders_of(const std::vector<RunningNode>& nodes);

}  // namespace hearth::cli
