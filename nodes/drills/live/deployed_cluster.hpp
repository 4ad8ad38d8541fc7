#pragma once
// A cluster on its own machines, as a drill sees it. It takes the orders of `hearth up --drills`
// (docs/dev/drills.md), and carries them out by the commands of an inventory.

#include "messages/base/result.hpp"
#include "nodes/drills/live/inventory.hpp"
#include "nodes/drills/live/live_cluster.hpp"

#include <functional>
#include <string>
#include <string_view>

namespace hearth::drill {

/// Finds the test account's gateway and, where `watches_servers`, runs `status` on every server.
/// Without it, the result never runs a command. `warn` hears of a fault that could not be ended.
///
/// The orders are for one thread. A fault blocks until its command has ended; `status` does not.
/// Errors: those of `find_connection`, and of a server that is not healthy.
[[nodiscard]] Result<ClusterOrders> connect_to(Inventory inventory, bool watches_servers,
                                               std::function<void(const std::string&)> warn);

/// The server whose directory leads `group`, by the output of `hearth cluster status --json`.
/// Errors: `no_quorum`; `value_invalid` if any directory cannot be told apart in the inventory.
[[nodiscard]] Result<std::string> leader_in(std::string_view survey, std::uint32_t group,
                                            const Inventory& inventory);

}  // namespace hearth::drill
