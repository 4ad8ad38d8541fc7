#pragma once
// What `hearth cluster` prints.

#include "actors/health/cluster_findings.hpp"

#include <string>
#include <vector>

namespace hearth::cli {

using health::ClusterHealth;

/// Tables for people, of the directories and of the groups.
[[nodiscard]] std::string status_table(const ClusterHealth& cluster);
[[nodiscard]] std::string status_json(const ClusterHealth& cluster);

/// What is wrong, in whichever group; what is wrong in all of them once. Then `others`, the
/// problems that belong to no group.
[[nodiscard]] std::vector<std::string> findings_of(const ClusterHealth& cluster,
                                                   const std::vector<std::string>& others = {});

/// The findings, or that there are none, and then `warnings`, which leave a cluster healthy.
[[nodiscard]] std::string check_text(const ClusterHealth& cluster,
                                     const std::vector<std::string>& others = {},
                                     const std::vector<std::string>& warnings = {});
[[nodiscard]] std::string check_json(const ClusterHealth& cluster,
                                     const std::vector<std::string>& others = {},
                                     const std::vector<std::string>& warnings = {});

}  // namespace hearth::cli
