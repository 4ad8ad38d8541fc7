#pragma once

#include "nodes/drills/stress/stress_run.hpp"

#include <string>
#include <vector>

namespace hearth::cli {

struct StressTargetFlags {
  std::string join;
  std::string data;
  std::vector<std::string> metrics;
  std::string state;
};

/// The cluster of the invitation, or else this user's one running `hearth up`. It never picks any
/// other server, even one on this machine.
[[nodiscard]] Result<stress::Target> find_stress_target(const StressTargetFlags& flags);

}  // namespace hearth::cli
