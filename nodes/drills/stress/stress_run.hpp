#pragma once

#include "messages/seal/sign_up.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/support/program/stop_signals.hpp"
#include "nodes/drills/stress/plan.hpp"
#include "nodes/drills/stress/report.hpp"

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace hearth::stress {

struct Target {
  FetchedCluster cluster;
  std::optional<seal::SignUpSecret> invitation;
  std::vector<std::string> metrics_urls;
  std::filesystem::path state;  ///< The absolute folder for the accounts' secret and the tracks.
};

/// Gets a line of text now and then.
using Progress = std::function<void(const std::string&)>;

/// Sets up the homes, runs the load for the plan's duration or until `stop`, and waits for the
/// streams under way. Failed operations are part of the report. Errors: those of plan.hpp, of the
/// state folder and of `ServerWatch`, and why an account or the homes could not be set up.
[[nodiscard]] Result<Report> run_stress(const Plan& plan, const Target& target, StopSource& stop,
                                        const Progress& progress);

}  // namespace hearth::stress
