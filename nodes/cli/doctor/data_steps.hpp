#pragma once

#include "nodes/cli/doctor/verdict.hpp"

#include <string>
#include <vector>

namespace hearth::cli::doctor {

struct Finding {
  const char* step;
  Verdict verdict;
};

/// What is wrong with the data folder, disk and backups of the home in `data`, or of this user's
/// home if `data` is empty. A machine without a home, or with a healthy one, has no findings.
[[nodiscard]] std::vector<Finding> examine_home_data(const std::string& data);

}  // namespace hearth::cli::doctor
