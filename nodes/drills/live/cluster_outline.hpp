#pragma once
// A running cluster in the terms of drill files and inventories.

#include "messages/base/result.hpp"
#include "nodes/drills/live/inventory.hpp"
#include "sim/drill/nodes.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace hearth::drill {

struct ClusterOutline {
  std::string name;  ///< Its domain, if it has one.
  /// The first region is the worst to lose: it has the most directories, and then leads the most
  /// groups. `region` has the servers of every region.
  Topology topology;
  std::vector<InventoryServer> servers;  ///< Those whose hosts are known.
};

/// `json` is what the hidden command `hearth describe-cluster` prints. Servers that are down count
/// too. Errors: `message_malformed`.
[[nodiscard]] Result<ClusterOutline> outline_of(std::string_view json);

/// Asks the directory in the folder `data`, or else one of this user that runs here. It blocks.
/// Errors: `unreachable`, with what the command said, and the above.
[[nodiscard]] Result<ClusterOutline> ask_outline(const std::string& data);

}  // namespace hearth::drill
