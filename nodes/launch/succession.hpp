#pragma once
// What an operator does when a machine of the service is lost: another one, with keys of its own
// and an empty disk, takes its place. For drills.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "nodes/launch/cluster_plan.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace hearth::cli::up {

/// Makes the folder of `plan`, whose process is dead, that of another node, and signs the node list
/// of the cluster in `data` with its keys in the place of the old ones. Returns the arguments of
/// the task that is left, `take_place`: that of a directory among the members of the groups.
/// Errors: those of `init_node_folder` and `trust::sign_nodes`.
[[nodiscard]] Result<std::vector<std::string>> renew_node(const std::filesystem::path& data,
                                                          ProcessPlan& plan, WallTime now);

/// The directory `next`, whose data folder is `data` and which runs, replaces `old` in every group
/// that `old` is a member of. Blocks; may be done again. Errors: `value_invalid` (no ids),
/// `unreachable`, `no_quorum`, and others of `change_members`.
[[nodiscard]] Result<void> take_place(const std::filesystem::path& data, const std::string& old,
                                      const std::string& next);

}  // namespace hearth::cli::up
