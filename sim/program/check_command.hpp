#pragma once

#include "messages/base/result.hpp"
#include "sim/drill/plan.hpp"
#include "sim/program/drill_commands.hpp"

#include <functional>
#include <string>
#include <vector>

namespace hearth::sim {

struct CheckSettings {
  std::vector<std::string> drills;  ///< Names of the list, or files.
  bool json = false;
  /// A further check of each valid drill, if set. Its error has one problem a line.
  std::function<Result<void>(const drill::Drill&)> also;
};

/// Validates every drill as `run` does, and runs none. Returns `usage` if any is invalid.
[[nodiscard]] DrillExit check_drills(const CheckSettings& settings);

}  // namespace hearth::sim
