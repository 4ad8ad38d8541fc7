#pragma once

#include "messages/base/result.hpp"
#include "nodes/cluster/admin/cluster_client.hpp"

namespace hearth::cli::exports {

/// Returns once the directory behind `client` has on its disk whatever any directory had
/// acknowledged when this was called: an old state would pass as a new one. Blocks for some seconds
/// at most. Errors: `unreachable` (it does not run), `no_quorum` (a group has no leader that it
/// sees), `learner_behind`.
[[nodiscard]] Result<void> catch_up(const ClusterClient& client);

}  // namespace hearth::cli::exports
