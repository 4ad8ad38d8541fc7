#include "messages/base/probe.hpp"
#include "nodes/cli/drill/live.hpp"
#include "nodes/common/support/program/version.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "sim/drill/control.hpp"
#include "sim/drill/report.hpp"
#include "sim/drill/warnings.hpp"
#include "sim/drill/what_if.hpp"
#include "sim/program/divergence.hpp"
#include "sim/program/drill_commands.hpp"
#include "sim/program/inputs.hpp"
#include "sim/program/places.hpp"
#include "sim/program/progress.hpp"
#include "sim/program/report_text.hpp"
#include "sim/program/seed_budget.hpp"
#include "sim/program/workers.hpp"
#include "sim/run/drill_run.hpp"

#include <algorithm>
#include <cstdio>
#include <fmt/format.h>
#include <optional>
#include <utility>
#include <vector>

namespace hearth::sim {
namespace {

/// Of a drill that is to be run live: the prediction beside what will be measured.
constexpr std::uint64_t seeds_before_live = 10;
/// An order holds the whole drill: so many a job are made at a time.
constexpr std::size_t orders_at_a_time = 64;

std::uint64_t last_seed(const RunSettings& settings, const drill::Drill& drill) {
  if (settings.seeds.last != 0) {
    return settings.seeds.last;
  }
  return settings.on.empty() ? drill.sim.seeds : std::min(drill.sim.seeds, seeds_before_live);
}

/// All runs of one command.
class Rehearsal final {
 public:
  Rehearsal(const RunSettings& settings, drill::Drill drill, drill::Profile profile)
      : settings_(settings), drill_(std::move(drill)), profile_(std::move(profile)) {
    const auto seeds = last_seed(settings, drill_) - settings.seeds.first + 1;
    results_.resize(seeds * copies());
    drill_.sim.alerts = drill_.sim.alerts || settings.alerts;
  }

  /// Errors: as of `sim::play`; what ended before stays.
  Result<void> play() {
    const Progress progress("seeds", seeds());
    const SeedBudget budget(settings_, drill_);
    const auto show = [this, &progress] {
      progress.show(ended_ / copies(), fmt::format("{} failed", failed_ / copies()));
    };
    show();
    Result<void> played;
    for (std::size_t from = 0; played && from < results_.size();) {
      std::vector<WorkOrder> orders;
      const auto end = std::min(from + orders_at_a_time * settings_.jobs, results_.size());
      for (auto i = from; i < end; ++i) {
        orders.push_back(order_of(i));
      }
      played = sim::play(
          orders, settings_.jobs,
          [this, from](std::size_t order, WorkResult result) {
            keep(from + order, std::move(result));
          },
          show,
          [this, from, &budget, &progress](std::size_t order) {
            return (from + order) % copies() != 0 || budget.allows(progress.elapsed());
          });
      from = end;
    }
    if (played) {
      budget.tell(ended_ / copies(), seeds());
    }
    wall_time_ = progress.elapsed();
    return played;
  }

  /// Nothing: no run ended. `live`: what was measured on a cluster.
  std::optional<drill::Report> report(const LiveRuns& live) {
    drill::ReportInput input;
    input.live = live.outcomes;
    input.cluster = live.cluster;
    input.date = time_text(began_at_);
    for (std::size_t i = 0; i < results_.size(); i += copies()) {
      if (results_[i]) {
        input.runs.push_back(results_[i]->outcome);
      }
    }
    if (input.runs.empty()) {
      return std::nullopt;
    }
    input.drill = drill_;
    input.source = drill::quoted(settings_.drill);
    if (!settings_.profile.empty()) {
      input.source += " --profile " + drill::quoted(settings_.profile);
    }
    for (const auto& [key, value] : settings_.variations) {
      input.source += " --vary " + drill::quoted(fmt::format("{}={}", key, value));
    }
    input.source += settings_.control ? " --control" : "";
    input.build = cli::build_name;
    input.profile = profile_.name;
    input.checked = checked_promises(drill_);
    for (const auto& probe : probe_counts()) {
      input.known_coverage.emplace_back(probe.text);
    }
    input.wall_time = std::chrono::duration_cast<Millis>(wall_time_);
    return drill::make_report(std::move(input));
  }

  /// Compares both runs of every seed, and says where they part. Call before `report`.
  void check_determinism() {
    for (std::size_t i = 0; copies() == 2 && i < results_.size(); i += 2) {
      if (!results_[i] || !results_[i + 1]) {
        continue;
      }
      auto parting = parting_of(order_of(i), *results_[i], *results_[i + 1]);
      if (parting) {
        say(fmt::format("seed {} is not deterministic: {}", seed_of(i), *parting));
        results_[i]->outcome.diverged = std::move(parting);
      }
    }
  }

  [[nodiscard]] std::size_t seeds() const { return results_.size() / copies(); }

 private:
  [[nodiscard]] std::uint64_t seed_of(std::size_t result) const {
    return settings_.seeds.first + result / copies();
  }
  [[nodiscard]] WorkOrder order_of(std::size_t result) const {
    return {drill_, profile_, seed_of(result)};
  }
  [[nodiscard]] std::size_t copies() const { return settings_.check_determinism ? 2 : 1; }

  void keep(std::size_t order, WorkResult result) {
    ++ended_;
    failed_ += drill::verdict_of(drill_, result.outcome) == drill::Verdict::failed ? 1 : 0;
    results_[order] = std::move(result);
  }

  const RunSettings& settings_;
  drill::Drill drill_;
  drill::Profile profile_;
  std::vector<std::optional<WorkResult>> results_;  ///< By seed; to compare them, each twice.
  WallTime began_at_ = wall_now();
  std::size_t ended_ = 0;
  std::size_t failed_ = 0;
  std::chrono::milliseconds wall_time_{0};
};

/// Returns whether any seed failed by `expected`.
bool tell_control(const drill::Report& report, const std::string& expected) {
  const auto& runs = report.input.runs;
  const auto count = std::count_if(runs.begin(), runs.end(), [&](const auto& run) {
    return drill::fails_by(report.input.drill, run, expected);
  });
  std::fflush(stdout);
  say(fmt::format("the control failed by {} in {} of {} seeds{}", expected, count, runs.size(),
                  std::cmp_equal(count, runs.size())
                      ? ", as it should"
                      : ", but should in all: the drill may hold without what it tests"));
  return count > 0;
}

/// They qualify the verdict, so they are part of the text report.
void tell_warnings(const drill::Drill& drill, bool is_json) {
  for (const auto& warning : drill::warnings_of(drill)) {
    is_json ? say("warning: " + warning) : fmt::print("  warning: {}\n", warning);
  }
}

bool can_write_report(const std::filesystem::path& folder) {
  return can_write(folder / "report.json") && can_write(folder / "report.html");
}

bool write_report(const drill::Report& report, const std::filesystem::path& folder) {
  return write_file(folder / "report.json", drill::to_json(report)) &&
         write_file(folder / "report.html", drill::to_html(report));
}

/// `drills` are in the order of the variations. `what_if` gets each one whose seeds have all been
/// played. Errors: as of `sim::play`.
Result<void> play_variations(RunSettings settings, const std::vector<drill::Drill>& drills,
                             const drill::Profile& profile, drill::WhatIf& what_if) {
  constexpr std::uint64_t usual_seeds = 5;
  settings.seeds.last = settings.seeds.last == 0 ? usual_seeds : settings.seeds.last;
  for (const auto& variation : std::exchange(settings.variations, {})) {
    settings.variations = {variation};
    Rehearsal rehearsal(settings, drills.at(what_if.size()), profile);
    if (const auto played = rehearsal.play(); !played) {
      return played.error();
    }
    rehearsal.check_determinism();
    if (auto report = rehearsal.report({})) {
      what_if.push_back({variation, std::move(*report)});
    }
  }
  return {};
}

/// It succeeds if the drill holds with any of the values.
DrillExit run_what_if(const RunSettings& settings) {
  std::vector<drill::Drill> drills;
  for (const auto& variation : settings.variations) {
    auto file = load_drill(settings.drill, false, variation);
    if (!file) {
      return DrillExit::usage;
    }
    drills.push_back(part_to_play(std::move(*file), false));
  }
  const auto profile = load_profile(settings.profile);
  const std::filesystem::path folder = settings.report;
  if (!profile || !(folder.empty() || can_write(folder / "what-if.html"))) {
    return DrillExit::usage;
  }
  drill::WhatIf what_if;
  const auto played = play_variations(settings, drills, *profile, what_if);
  auto failure = DrillExit::failed;
  if (!played) {
    say(fmt::format("{} after {} of {} values", played.error().detail, what_if.size(),
                    drills.size()));
    failure = played.error().code == ErrorCode::stopping ? DrillExit::interrupted : failure;
  }
  if (what_if.empty()) {
    return failure;
  }
  fmt::print("{}", settings.json ? drill::to_json(what_if) + "\n" : drill::to_text(what_if));
  bool written = folder.empty() || write_file(folder / "what-if.html", drill::to_html(what_if));
  bool holds = false;
  for (std::size_t i = 0; i < what_if.size(); ++i) {
    const auto& report = what_if[i].report;
    written = written && (folder.empty() || write_report(report, folder / std::to_string(i + 1)));
    holds = holds || report.verdict == drill::Verdict::held;
  }
  return played && holds && written ? DrillExit::held : failure;
}

}  // namespace

DrillExit run_drills(const RunSettings& settings) {
  if (!settings.variations.empty()) {
    return run_what_if(settings);
  }
  const auto file = load_drill(settings.drill, settings.control, {});
  auto profile = load_profile(settings.profile);
  // Before hours of runs, not after them.
  if (!file || !profile || !(settings.report.empty() || can_write_report(settings.report))) {
    return DrillExit::usage;
  }
  auto drill = part_to_play(*file, settings.control);
  const auto target = settings.on.empty() ? std::nullopt : live_target(settings, drill);
  if (!settings.on.empty() && !target) {
    return DrillExit::usage;
  }
  Rehearsal rehearsal(settings, std::move(drill), std::move(*profile));
  const auto played = rehearsal.play();
  LiveRuns live;
  if (played && target) {
    live = play_live(*target);
  }
  rehearsal.check_determinism();
  const auto report = rehearsal.report(live);
  if (!played) {
    say(fmt::format("{} after {} of {} seeds", played.error().detail,
                    report ? report->input.runs.size() : 0, rehearsal.seeds()));
  }
  bool written = true;
  bool has_right_reason = true;
  if (report) {
    settings.json ? fmt::print("{}\n", drill::to_json(*report)) : tell(*report);
    tell_warnings(*file, settings.json);
    written = settings.report.empty() || write_report(*report, settings.report);
    if (settings.control && file->control) {
      has_right_reason = tell_control(*report, file->control->fails);
    }
  }
  if (live.interrupted || (!played && played.error().code == ErrorCode::stopping)) {
    return DrillExit::interrupted;
  }
  const bool held = report && report->verdict == drill::Verdict::held;
  if (played && written && !held && !has_right_reason) {
    return DrillExit::wrong_reason;
  }
  return played && held && written ? DrillExit::held : DrillExit::failed;
}

}  // namespace hearth::sim
