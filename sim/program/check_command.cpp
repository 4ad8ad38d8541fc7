#include "sim/program/check_command.hpp"

#include "messages/base/outside_text.hpp"
#include "sim/drill/control.hpp"
#include "sim/drill/words.hpp"
#include "sim/program/inputs.hpp"
#include "sim/program/places.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string_view>
#include <utility>
#include <variant>

namespace hearth::sim {
namespace {

struct CheckedDrill {
  std::string source;
  std::string summary;  ///< Of a valid drill.
  std::vector<std::string> problems;
  std::vector<std::string> warnings;
};

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) {
    lines.push_back(line);
  }
  return lines;
}

/// The workload key that the probe needs and the drill lacks, or nothing.
std::string_view missing_workload(const drill::Drill& drill, std::string_view probe) {
  const auto& workload = drill.workload;
  if (probe.starts_with("stream.")) {
    const bool has_storm = std::any_of(
        drill.method.begin(), drill.method.end(),
        [](const auto& fault) { return std::holds_alternative<drill::HotItem>(fault.action); });
    return workload.streams > 0 || has_storm ? "" : "streams";
  }
  if (probe == "directory.success_ratio" || probe == "directory.commit_p99") {
    const auto rate =
        workload.commands_per_s + workload.share_changes_per_s + workload.profile_changes_per_s;
    return rate > 0 ? "" : "commands_per_s";
  }
  const bool needs_pages =
      probe.starts_with("browse.") || probe.starts_with("home.") || probe.starts_with("session.");
  return needs_pages && workload.browse_per_s == 0 ? "browse_per_s" : "";
}

CheckedDrill check_one(const std::string& source, const CheckSettings& settings) {
  CheckedDrill checked{source, {}, {}, {}};
  const auto read = read_runnable_drill(source);
  if (!read) {
    checked.problems = lines_of(read.error().detail);
    return checked;
  }
  const auto& plan = read.value();
  if (const auto fits = settings.also ? settings.also(plan) : Result<void>{}; !fits) {
    checked.problems = lines_of(fmt::format("{}: {}", source, fits.error().detail));
  }
  for (const auto& bound : plan.steady_state) {
    if (const auto key = missing_workload(plan, bound.probe); !key.empty()) {
      checked.warnings.push_back(fmt::format("{}: {} has nothing to measure; add {} to [workload]",
                                             source, bound.probe, key));
    }
  }
  if (const auto why = drill::why_rto_is_too_long(plan); !why.empty()) {
    checked.warnings.push_back(fmt::format("{}: {}", source, why));
  }
  if (const auto why = plan.control ? why_not_runnable(drill::control_of(plan)) : "";
      !why.empty()) {
    checked.problems.push_back(fmt::format("the control of {} {}", source, why));
  }
  checked.summary =
      fmt::format("{} {}, {} a run", plan.method.size(),
                  plan.method.size() == 1 ? "fault" : "faults", drill::spoken(duration_of(plan)));
  return checked;
}

void print_checked(const CheckedDrill& checked) {
  for (const auto& problem : checked.problems) {
    say(problem);
  }
  for (const auto& warning : checked.warnings) {
    say("warning: " + warning);
  }
  if (checked.problems.empty()) {
    fmt::print("{}: valid ({})\n", mask_controls(checked.source), checked.summary);
  }
}

}  // namespace

DrillExit check_drills(const CheckSettings& settings) {
  using Json = nlohmann::ordered_json;
  bool all_valid = true;
  auto rows = Json::array();
  for (const auto& source : settings.drills) {
    const auto checked = check_one(source, settings);
    all_valid = all_valid && checked.problems.empty();
    if (settings.json) {
      rows.push_back({{"source", source},
                      {"valid", checked.problems.empty()},
                      {"problems", checked.problems},
                      {"warnings", checked.warnings}});
    } else {
      print_checked(checked);
    }
  }
  if (settings.json) {
    const Json all{{"valid", all_valid}, {"drills", std::move(rows)}};
    fmt::print("{}\n",
               escape_json_controls(all.dump(-1, ' ', false, Json::error_handler_t::replace)));
  }
  return all_valid ? DrillExit::held : DrillExit::usage;
}

}  // namespace hearth::sim
