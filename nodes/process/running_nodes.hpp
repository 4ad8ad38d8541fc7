#pragma once

#include "messages/base/result.hpp"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::cli {

/// A directory or super-peer of this user that runs on this machine.
struct RunningNode {
  std::string cluster;  ///< A key of its trust root: tells clusters apart.
  std::filesystem::path data;
};

/// Those of `role`, in the order of their ids. Errors: those of `ask_runtime_sockets`.
[[nodiscard]] Result<std::vector<RunningNode>> running_nodes(std::string_view role);

/// Their data folders, for people who have to choose one.
[[nodiscard]] std::string folders_of(const std::vector<RunningNode>& nodes);

}  // namespace hearth::cli
