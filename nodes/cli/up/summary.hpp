#pragma once

#include "nodes/launch/supervisor.hpp"

#include <string>
#include <vector>

namespace hearth::cli::up {

/// What `hearth up` prints when everything serves: the link to open and, where no log tells it,
/// what runs and what to do next.
[[nodiscard]] std::string summary(const Options& options, const ClusterPlan& plan,
                                  const std::vector<Running>& running);

}  // namespace hearth::cli::up
