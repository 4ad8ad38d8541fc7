#pragma once

#include "sim/program/drill_commands.hpp"

#include <string>

namespace hearth::sim {

struct InitSettings {
  std::string data;  ///< Of a directory or server. Empty: one of this user that runs here.
  std::string output = ".";
};

/// Writes drills and an inventory for a running cluster. If one of the files exists, it writes
/// none.
[[nodiscard]] DrillExit init_drills(const InitSettings& settings);

}  // namespace hearth::sim
