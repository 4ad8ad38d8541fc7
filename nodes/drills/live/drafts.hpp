#pragma once
// The files that `hearth drill init` writes, for the operator to edit. Pure.

#include "nodes/drills/live/cluster_outline.hpp"

#include <string>
#include <vector>

namespace hearth::drill {

struct Draft {
  std::string file;  ///< Without a folder.
  std::string text;
};

/// The loss of a region, and the same for phones if there are edges. Then the loss of a majority,
/// if a region could go on alone. The objectives are what Hearth promises such a cluster.
[[nodiscard]] std::vector<Draft> draft_drills(const ClusterOutline& cluster);

/// The shipped inventory for ssh and systemd, with the cluster's name and servers.
[[nodiscard]] Draft draft_inventory(const ClusterOutline& cluster);

}  // namespace hearth::drill
