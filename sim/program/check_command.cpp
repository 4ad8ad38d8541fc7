#include "sim/program/check_command.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "sim/drill/control.hpp"
#include "sim/drill/warnings.hpp"
#include "sim/drill/words.hpp"
#include "sim/program/inputs.hpp"
#include "sim/program/places.hpp"
#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::sim {
namespace {

struct CheckedDrill {
  std::string source;
  std::string summary;  ///< Of a valid drill.
  std::vector<std::string> problems;
  std::vector<std::string> warnings;
};

CheckedDrill check_one(const std::string& source, const CheckSettings& settings) {
  CheckedDrill checked{source, {}, {}, {}};
  const auto read = read_runnable_drill(source);
  if (!read) {
    checked.problems = split_at_any(read.error().detail, "\n");
    return checked;
  }
  const auto& plan = read.value();
  if (const auto fits = settings.also ? settings.also(plan) : Result<void>{}; !fits) {
    checked.problems = split_at_any(fmt::format("{}: {}", source, fits.error().detail), "\n");
  }
  for (const auto& warning : drill::warnings_of(plan)) {
    checked.warnings.push_back(fmt::format("{}: {}", source, warning));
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
    fmt::print("{}\n", escape_json_controls(input::dump_json(all)));
  }
  return all_valid ? DrillExit::held : DrillExit::usage;
}

}  // namespace hearth::sim
