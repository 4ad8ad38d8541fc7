#pragma once

#include "nodes/cluster/roles/edge_role.hpp"
#include "nodes/cluster/site/site.hpp"
#include "nodes/common/process/node_process.hpp"

#include <memory>

namespace hearth::cli {

/// Starts the web site of the edge in `process`, and adds the health check "site". Call it before
/// `NodeProcess::start`, and destroy the site before the process.
/// Errors: those of `site::Site::start`.
[[nodiscard]] Result<std::shared_ptr<site::Site>> start_edge_site(
    NodeProcess& process, const EdgeOptions& options, const edge::EdgeService& service,
    std::function<void(edge::NameWanted)> find_name);

}  // namespace hearth::cli
