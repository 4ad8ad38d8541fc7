#pragma once

#include "messages/base/types.hpp"
#include "nodes/cli/command.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace hearth::cli {

/// replace-root|roots of the group `cluster`.
void add_root_commands(CLI::App& cluster, Invocation& invocation);
/// trust of the group `node`.
void add_node_trust_command(CLI::App& node, Invocation& invocation);

/// For `cluster check`: who lacks a root change of `signed_list`, as the directory whose data
/// folder is `directory` has counted.
[[nodiscard]] std::vector<std::string> root_change_findings(BytesView signed_list,
                                                            const std::filesystem::path& directory);

}  // namespace hearth::cli
