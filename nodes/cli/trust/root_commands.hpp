#pragma once

#include "messages/base/types.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cluster/admin/list_review.hpp"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli {

/// replace-root|roots of the group `cluster`.
void add_root_commands(CLI::App& cluster, Invocation& invocation);
/// trust of the group `node`.
void add_node_trust_command(CLI::App& node, Invocation& invocation);

/// --keep and --remove, of the commands that sign a whole list.
void add_decision_options(CLI::App& command, trust::Decisions& decisions);

/// For `cluster check`: that the folder of the cluster's files, as the directory in `directory`
/// has them, also holds both root keys.
[[nodiscard]] std::optional<std::string> root_keys_warning(const std::filesystem::path& directory);

/// For `cluster check`: who lacks a root change of `signed_list`, as the directory whose data
/// folder is `directory` has counted.
[[nodiscard]] std::vector<std::string> root_change_findings(BytesView signed_list,
                                                            const std::filesystem::path& directory);

}  // namespace hearth::cli
