#include "sim/program/report_text.hpp"

#include "messages/base/outside_text.hpp"
#include "sim/drill/story.hpp"
#include "sim/drill/summary.hpp"
#include "sim/drill/words.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <optional>
#include <string>
#include <vector>

namespace hearth::sim {
namespace {

constexpr std::size_t failures_told_max = 10;
constexpr std::size_t events_told_max = 20;
constexpr std::size_t losses_told_max = 50;
constexpr const char* missing_counter = "changes missing after the recovery";

std::string measured_text(const drill::ObjectiveResult& result) {
  if (!result.measured) {
    return {};
  }
  if (result.measured->runs() == 0) {
    return "  live: not measured";
  }
  const auto worst = result.measured->worst();
  return fmt::format("  live: {}, {} of {} as predicted",
                     worst ? drill::value_text(result.unit, *worst) : "never",
                     result.as_predicted(), result.measured->runs());
}

void tell_objectives(const drill::Report& report) {
  for (const auto& result : report.objectives) {
    const auto text = [&result](std::optional<double> value) {
      return value ? drill::value_text(result.unit, *value) : std::string("never");
    };
    const auto goal =
        result.objective
            ? fmt::format("{} {}", result.side == drill::Side::at_most ? "at most" : "at least",
                          text(result.objective))
            : std::string("-");
    if (result.predicted.runs() > 0) {
      fmt::print("    {:<32} P50 {:<10} P95 {:<10} worst {:<10} goal {}{}\n", result.says,
                 text(result.predicted.percentile(50)), text(result.predicted.percentile(95)),
                 text(result.predicted.worst()), goal, measured_text(result));
    } else if (!result.held) {
      fmt::print("    {:<32} {:<46} goal {}\n", result.says, "not checked", goal);
    }
  }
}

void tell_failure(const drill::Report& report, const drill::RunOutcome& run) {
  fmt::print("  seed {}: {}\n", run.seed,
             fmt::join(drill::failures_of(report.input.drill, run), "\n    "));
  if (!run.violations.empty()) {
    const auto& one = run.violations.front();
    fmt::print("    {} at {}, {}: {}\n", one.promise, drill::spoken(one.at), one.node, one.message);
  }
  fmt::print(
      "    {}\n    Add --short for the outline, or use `shrink` to find the faults that matter.\n",
      drill::replay_command(report.input.source, run.seed));
}

void tell_live(const drill::Report& report) {
  for (std::size_t i = 0; i < report.input.live.size(); ++i) {
    for (const auto& failure : drill::failures_of(report.input.drill, report.input.live[i])) {
      fmt::print("  live run {}: {}\n", i + 1, failure);
    }
  }
  for (const auto& name :
       report.input.live.empty() ? std::vector<std::string>{} : report.simulated_only) {
    fmt::print("  {} was simulated only\n", name);
  }
}

/// Of many events it prints the first and the last ones.
void tell_events(const std::string& title, const std::vector<drill::TimelineEvent>& events) {
  if (events.empty()) {
    return;
  }
  fmt::print("  {}:\n", title);
  constexpr auto half = events_told_max / 2;
  for (std::size_t i = 0; i < events.size(); ++i) {
    if (i < half || i + half >= events.size()) {
      fmt::print("    {:>10}  {}\n", drill::spoken(events[i].at), mask_controls(events[i].text));
    } else if (i == half) {
      fmt::print("    {:>10}  {} more\n", "...", events.size() - events_told_max);
    }
  }
}

void tell_work(const drill::RunOutcome& run) {
  if (!run.work.empty()) {
    fmt::print("  offered and useful work in seed {}:\n", run.seed);
  }
  for (const auto& work : run.work) {
    fmt::print("    {}\n", drill::work_text(work));
  }
}

std::uint64_t counter_of(const drill::RunOutcome& run, const char* name) {
  const auto found = run.counters.find(name);
  return found == run.counters.end() ? 0 : found->second;
}

void tell_losses_of(const drill::RunOutcome& run, const std::string& name) {
  const auto& lost = run.lost_events;
  fmt::print("  lost in {} ({} acknowledged):\n", name, lost.size());
  for (std::size_t i = 0; i < std::min(lost.size(), losses_told_max); ++i) {
    fmt::print("    {:>10}  {}: {} ({} {})\n", drill::spoken(lost[i].at),
               mask_controls(lost[i].stream), mask_controls(lost[i].text), lost[i].kind,
               mask_controls(lost[i].id));
  }
  if (lost.size() > losses_told_max) {
    fmt::print("    and {} more; --report or --json has all\n", lost.size() - losses_told_max);
  }
  if (const auto missing = counter_of(run, missing_counter); missing > 0) {
    fmt::print("    {} changes were missing after the recovery, and households handed {} back\n",
               missing, counter_of(run, "changes handed back"));
  }
}

/// Lists what the seed with the most losses lost, and what each live run lost.
void tell_losses(const drill::Report& report) {
  const auto& runs = report.input.runs;
  const auto worst = std::max_element(runs.begin(), runs.end(), [](const auto& a, const auto& b) {
    return a.lost_events.size() < b.lost_events.size();
  });
  if (worst != runs.end() &&
      (!worst->lost_events.empty() || counter_of(*worst, missing_counter) > 0)) {
    tell_losses_of(
        *worst, fmt::format("seed {}{}", worst->seed, runs.size() > 1 ? ", which lost most" : ""));
  }
  for (std::size_t i = 0; i < report.input.live.size(); ++i) {
    if (!report.input.live[i].lost_events.empty()) {
      tell_losses_of(report.input.live[i], fmt::format("live run {}", i + 1));
    }
  }
}

}  // namespace

void tell(const drill::Report& report) {
  const auto& runs = report.input.runs;
  fmt::print("{}: {}{}\n", report.input.drill.name,
             report.verdict == drill::Verdict::held ? "held, " : "", drill::tally_text(report));
  for (const auto& [name, text] : drill::key_facts(report)) {
    fmt::print("  {:<9}{}\n", fmt::format("{}:", name), mask_controls(text));
  }
  const auto featured = drill::featured_run(report);
  fmt::print("  what happened in {}:\n", featured.name);
  for (const auto& paragraph : drill::story_of(report.input.drill, *featured.run)) {
    fmt::print("    {}\n", mask_controls(paragraph));
  }
  for (const auto& line : drill::users_lines(report)) {
    fmt::print("  {}: {}\n", line.run, line.text);
    for (const auto& detail : line.details) {
      fmt::print("    {}\n", mask_controls(detail));
    }
  }
  const auto probes = drill::failed_probes(report);
  for (const auto& failed : probes) {
    fmt::print("  {} {}\n", failed.bound.probe, failed.text);
  }
  if (probes.empty() && !report.failures.empty()) {
    fmt::print("  {}\n", report.failures.front().failure);
  }
  tell_events(fmt::format("timeline of {}{}", featured.name,
                          featured.run->outages.empty() ? " (no probe left its bound)" : ""),
              drill::timeline_events(*featured.run));
  tell_events("bad moments of " + featured.name, drill::bad_moment_events(*featured.run));
  fmt::print("  objectives over {}:\n", drill::seeds_text(report));
  tell_objectives(report);
  if (const auto load = drill::server_load_text(runs); !load.empty()) {
    fmt::print("  servers' peak load:\n    {}\n", fmt::join(load, "\n    "));
  }
  tell_work(report.worst_run());
  tell_losses(report);
  tell_live(report);
  std::size_t told = 0;
  for (std::size_t i = 0; i < runs.size() && told < failures_told_max; ++i) {
    if (report.verdicts[i] == drill::Verdict::failed) {
      tell_failure(report, runs[i]);
      ++told;
    }
  }
  if (report.failed_runs() > told) {
    fmt::print("  and {} more; --report or --json has all\n", report.failed_runs() - told);
  }
}

}  // namespace hearth::sim
