#pragma once

#include "nodes/cluster/fleet/fleet_options.hpp"
#include "nodes/common/process/node_process.hpp"

#include <vector>

namespace hearth::cli {

/// Returns the actor by which a directory admits the holders of join tokens, or none if it has no
/// tokens configured. A token file is read again whenever it changes. Call it before
/// `process.start`. Errors: those of `read_join_tokens`.
[[nodiscard]] Result<std::vector<NodeActor>> admission_actors(NodeProcess& process,
                                                              const AdmissionOptions& options);

}  // namespace hearth::cli
