#pragma once
// The section `events` of directories, super-peers and edges.

#include "nodes/common/process/node_options.hpp"
#include "nodes/common/support/config/config.hpp"

#include <string>
#include <vector>

namespace hearth::cli {

void add_event_settings(Schema& schema);

/// Errors: `value_invalid`.
[[nodiscard]] Result<EventOptions> event_options(const Settings& settings);

}  // namespace hearth::cli
