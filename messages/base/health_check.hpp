#pragma once

#include <string>
#include <vector>

namespace hearth {

/// HealthCheck is one aspect of a process's health, as /readyz, logs and metrics show it.
struct HealthCheck {
  std::string name;  ///< Stable, such as "quorum".
  /// Each gives a cause and a remedy, and no address. Empty if the check passes.
  std::vector<std::string> problems = {};
  bool gates_readiness = false;  ///< Whether a problem makes /readyz answer 503.
};

using HealthChecks = std::vector<HealthCheck>;

}  // namespace hearth
