#pragma once
// What of a drill can be done to a cluster that runs. Pure.

#include "nodes/drills/live/live_cluster.hpp"
#include "sim/drill/plan.hpp"

#include <map>
#include <string>
#include <vector>

namespace hearth::drill {

struct LivePlan {
  /// Without the faults that only the simulator can make, and without `[sim]`. Its topology is what
  /// stands in the drill's regions: that may be fewer homes and super-peers, or more.
  Drill drill;
  bool network = false;                                ///< As `ClusterStatus::network`.
  std::map<std::string, std::string> process_by_node;  ///< "eu/directory/1": "directory-eu".
  std::vector<std::string> not_measured;  ///< Objectives and probes that cannot be seen.
  bool is_observed = false;               ///< The operator causes the faults, at any time.
  std::string region_order = "kill";      ///< The order for a lost region that keeps its disks.
};

/// Probes that somebody outside can measure who does what `workload` says.
[[nodiscard]] bool is_measured_live(std::string_view probe, const Workload& workload);

/// Errors: `value_invalid`, when the cluster has not what the drill needs, when nothing of its
/// faults or of its steady state is left, or when nobody could watch what should abort it.
[[nodiscard]] Result<LivePlan> plan_live(const Drill& drill, const ClusterStatus& cluster);

/// For a run that only measures, so that every fault stays. Errors: as `plan_live`, of probes.
[[nodiscard]] Result<LivePlan> plan_observed(const Drill& drill, const ClusterStatus& cluster);

/// The nodes whose processes the fault may strike. None: it is about links, or all.
[[nodiscard]] std::vector<Node> struck_by(const FaultAction& action, const Topology& topology);

}  // namespace hearth::drill
