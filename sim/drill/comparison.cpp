#include "sim/drill/comparison.hpp"

#include "sim/drill/html/html_text.hpp"
#include "sim/drill/json/outcome_json.hpp"
#include "sim/drill/measures.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <fmt/format.h>
#include <map>

namespace hearth::drill {
namespace {

constexpr double z_of_one_percent = 2.576;
/// In the order of `Change`.
constexpr std::array<std::string_view, 4> change_names{"same", "better", "worse", "unknown"};

ObjectiveResult failures_as_result(const Report& report) {
  std::vector<std::optional<double>> failed;
  failed.reserve(report.verdicts.size());
  for (const auto verdict : report.verdicts) {
    failed.emplace_back(verdict == Verdict::failed ? 1 : 0);
  }
  return {"failed_seeds", "Failed seeds",       ProbeUnit::count, Side::at_most,
          std::nullopt,   Distribution(failed), std::nullopt,     report.failed_runs()};
}

std::string spread_text(const ObjectiveResult& result) {
  const auto& seeds = result.predicted;
  if (result.name == "failed_seeds") {
    return fmt::format("{} of {}", result.failed_runs, seeds.runs());
  }
  const auto at = [&](double percent) {
    return shown(result.unit, seeds.percentile(percent), "never");
  };
  return at(0) == at(100) ? at(50) : fmt::format("{} ({} to {})", at(50), at(0), at(100));
}

Json spread_json(const Distribution& seeds) {
  return {{"runs", seeds.runs()},
          {"best", json_of(seeds.percentile(0))},
          {"p50", json_of(seeds.percentile(50))},
          {"worst", json_of(seeds.worst())}};
}

}  // namespace

Change change_between(const Distribution& before, const Distribution& after, Side side) {
  // For each value, from the best on, how many runs of either side have it.
  std::map<double, std::array<double, 2>> counts;
  for (const auto* seeds : {&before, &after}) {
    const std::size_t which = seeds == &before ? 0 : 1;
    for (const double value : seeds->values()) {
      ++counts[side == Side::at_most ? value : -value].at(which);
    }
    counts[Measure::never].at(which) += static_cast<double>(seeds->never());
  }
  const auto pairs = static_cast<double>(before.runs() * after.runs());
  const auto all = static_cast<double>(before.runs() + after.runs());
  if (pairs / 2 <= z_of_one_percent * std::sqrt(pairs * (all + 1) / 12)) {
    return Change::unknown;
  }
  double worse_pairs = 0;
  double better_before = 0;
  double ties = 0;
  for (const auto& [value, count] : counts) {
    const auto tied = count[0] + count[1];
    worse_pairs += count[1] * (better_before + (count[0] / 2));
    better_before += count[0];
    ties += (tied * tied * tied) - tied;
  }
  const auto variance = pairs / 12 * (all + 1 - (ties / (all * (all - 1))));
  const auto excess = worse_pairs - (pairs / 2);
  if (std::abs(excess) <= z_of_one_percent * std::sqrt(std::max(variance, 0.0))) {
    return Change::none;
  }
  return excess > 0 ? Change::worse : Change::better;
}

bool Comparison::has(Change change) const {
  return std::ranges::count(rows, change, &Row::change) > 0;
}

Comparison compare(const Report& before, const Report& after) {
  Comparison comparison;
  if (before.drill_hash != after.drill_hash) {
    comparison.other_drills = fmt::format("{}, and {}", before.input.source, after.input.source);
  }
  comparison.has_begun_to_fail =
      before.verdict == Verdict::held && after.verdict == Verdict::failed;
  const auto add = [&comparison](const ObjectiveResult& one, const ObjectiveResult& other) {
    if (one.predicted.runs() > 0 && other.predicted.runs() > 0) {
      comparison.rows.push_back(
          {one, other, change_between(one.predicted, other.predicted, one.side)});
    }
  };
  add(failures_as_result(before), failures_as_result(after));
  for (const auto& one : before.objectives) {
    const auto other = std::ranges::find(after.objectives, one.name, &ObjectiveResult::name);
    if (other != after.objectives.end()) {
      add(one, *other);
    }
  }
  return comparison;
}

std::string to_text(const Comparison& comparison) {
  constexpr std::string_view columns = "  {:<33} {:<36} {:<36} {}\n";
  auto text =
      fmt::format(columns, "median (best to worst seed)", "first", "second", "the second is");
  for (const auto& [before, after, change] : comparison.rows) {
    text += fmt::format(columns, before.says, spread_text(before), spread_text(after),
                        change == Change::none ? "within the seeds' spread"
                                               : change_names.at(static_cast<std::size_t>(change)));
  }
  if (!comparison.other_drills.empty()) {
    text += fmt::format(
        "The drills differ: {}. A share \"during faults\" may then cover another time.\n",
        comparison.other_drills);
  }
  if (comparison.has_begun_to_fail) {
    text += "The first held, and the second failed.\n";
  }
  if (comparison.rows.front().change == Change::unknown) {
    return text + "There are too few seeds to tell: run both with --seeds 5 or more.\n";
  }
  const bool is_worse = comparison.has(Change::worse);
  if (!is_worse && !comparison.has(Change::better)) {
    return text + "No difference exceeds that between seeds.\n";
  }
  return text + fmt::format("The second is {}, by more than seeds differ.\n",
                            !is_worse                        ? "better"
                            : comparison.has(Change::better) ? "partly better and partly worse"
                                                             : "worse");
}

std::string to_json(const Comparison& comparison) {
  auto rows = Json::array();
  for (const auto& [before, after, change] : comparison.rows) {
    rows.push_back({{"name", before.name},
                    {"first", spread_json(before.predicted)},
                    {"second", spread_json(after.predicted)},
                    {"change", change_names.at(static_cast<std::size_t>(change))}});
  }
  return input::dump_json(Json{{"sameDrill", comparison.other_drills.empty()},
                               {"worse", comparison.is_worse()},
                               {"measures", std::move(rows)}});
}

}  // namespace hearth::drill
