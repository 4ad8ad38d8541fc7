#pragma once

#include "nodes/support/runtime_socket.hpp"

#include <memory>
#include <string_view>

namespace hearth::cli {

class NodeProcess;

/// Says in the runtime folder of its user where the `OrderDesk` of a node is, so that the
/// operator's commands find it without --data. Null, with a warning, where that cannot be.
[[nodiscard]] std::unique_ptr<RuntimeSocket> open_runtime_door(const NodeProcess& process,
                                                               std::string_view role);

}  // namespace hearth::cli
