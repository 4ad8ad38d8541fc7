#include "sim/drill/json/findings_json.hpp"
#include "sim/drill/json/outcome_json.hpp"
#include "sim/drill/report.hpp"
#include "sim/drill/story.hpp"
#include "sim/drill/summary.hpp"
#include "sim/drill/writer.hpp"
#include "storage/input/bounded_json.hpp"

namespace hearth::drill {
namespace {

using drill::json_of;  // Those below would hide it.

constexpr std::string_view unit_names[] = {"ratio", "ms", "count"};

std::string_view name_of(ProbeUnit unit) {
  return unit_names[static_cast<std::size_t>(unit)];
}

std::string_view name_of(Side side) {
  return side == Side::at_least ? "at_least" : "at_most";
}

// Below; `array_of` needs to know them.
Json json_of(const ObjectiveResult& result);
Json json_of(const SteadyStateResult& result);
Json json_of(const PromiseResult& result);
Json json_of(const FailureGroup& group);

template <class Items>
Json array_of(const Items& items) {
  auto list = Json::array();
  for (const auto& item : items) {
    list.push_back(json_of(item));
  }
  return list;
}

Json json_of(const Drill& drill, const RunOutcome& run) {
  Json json;
  json["seed"] = run.seed;
  json["verdict"] = name_of(verdict_of(drill, run));
  json.update(json_of(run, Samples::without));
  json["failures"] = failures_of(drill, run);
  return json;
}

Json runs_of(const Drill& drill, const std::vector<RunOutcome>& runs) {
  auto list = Json::array();
  for (const auto& run : runs) {
    list.push_back(json_of(drill, run));
  }
  return list;
}

/// Live runs keep their samples, because the page draws them.
Json live_runs_of(const ReportInput& input) {
  auto list = runs_of(input.drill, input.live);
  for (std::size_t i = 0; i < input.live.size(); ++i) {
    list[i]["probes"] = json_of(input.live[i].probes, Samples::with);
  }
  return list;
}

Json users_of(const std::vector<RunOutcome>& runs) {
  const auto* run = longest_waiting(runs);
  if (run == nullptr) {
    return nullptr;
  }
  auto json = json_of(run->users);
  json["seed"] = run->seed;
  auto& most = json["mostAffected"] = Json::object();
  for (const auto& [kind, count, in] : most_affected(runs)) {
    most[kind] = {{"affected", count.affected}, {"total", count.total}, {"seed", in->seed}};
  }
  return json;
}

Json json_of(const Distribution& distribution) {
  return {{"runs", distribution.runs()},
          {"p50", json_of(distribution.percentile(50))},
          {"p95", json_of(distribution.percentile(95))},
          {"p99", json_of(distribution.percentile(99))},
          {"max", json_of(distribution.worst())},
          {"never", distribution.never()}};
}

Json measured_of(const ObjectiveResult& result) {
  if (!result.measured) {
    return nullptr;
  }
  auto json = json_of(*result.measured);
  json["asPredicted"] = result.as_predicted();
  return json;
}

Json json_of(const ObjectiveResult& result) {
  const bool is_judged = result.objective && (result.predicted.runs() > 0 || !result.held);
  return {{"name", result.name},
          {"unit", name_of(result.unit)},
          {"side", name_of(result.side)},
          {"objective", json_of(result.objective)},
          {"held", is_judged ? Json(result.held) : Json(nullptr)},
          {"failedRuns", result.failed_runs},
          {"predicted", json_of(result.predicted)},
          {"measured", measured_of(result)}};
}

Json json_of(const std::vector<Spread>& course) {
  auto list = Json::array();
  for (const auto& one : course) {
    list.push_back({one.at.count(), one.least, one.low, one.median, one.high, one.most});
  }
  return list;
}

Json json_of(const SteadyStateResult& result) {
  return {{"probe", result.state.probe},
          {"unit", name_of(result.unit)},
          {"side", name_of(result.state.side)},
          {"bound", result.state.bound},
          {"windowMs", result.state.window.count()},
          {"before", json_of(result.before)},
          {"during", json_of(result.during)},
          {"after", json_of(result.after)},
          {"course", json_of(result.course)}};
}

Json json_of(const PromiseResult& result) {
  return {{"promise", result.promise},
          {"says", result.says},
          {"held", result.checked ? Json(result.broken_by.empty()) : Json(nullptr)},
          {"brokenBy", result.broken_by}};
}

Json json_of(const FailureGroup& group) {
  return {{"failure", group.failure}, {"seeds", group.seeds}};
}

Json worst_of(const Report& report) {
  const auto& run = report.worst_run();
  return {{"seed", run.seed},
          {"verdict", name_of(report.verdicts[report.worst])},
          {"failures", failures_of(report.input.drill, run)},
          {"replay", replay_command(report.input.source, run.seed)},
          {"probes", json_of(run.probes, Samples::with)},
          {"work", json_of(run.work)},
          {"serverSamples", samples_json(run.server_samples)}};
}

Json speed_of(const ReportInput& input) {
  if (!input.wall_time) {
    return nullptr;
  }
  Millis simulated{0};
  for (const auto& run : input.runs) {
    simulated += run.simulated;
  }
  return {{"simulatedMs", simulated.count()}, {"wallMs", input.wall_time->count()}};
}

}  // namespace

std::string to_json(const Report& report) {
  const auto& input = report.input;
  const auto& drill = input.drill;
  Json json;
  json["drill"] = drill.name;
  json["verdict"] = name_of(report.verdict);
  json["format"] = report_format;
  json["cluster"] = input.cluster ? Json(*input.cluster) : Json(nullptr);
  json["date"] = input.date ? Json(*input.date) : Json(nullptr);
  json["users"] = {{"predicted", users_of(input.runs)}, {"measured", users_of(input.live)}};
  json["story"] = story_of(drill, *featured_run(report).run);
  json["says"] = drill.says;
  json["tolerance"] = drill.tolerance == Tolerance::within ? "within" : "beyond";
  json["build"] = input.build;
  json["profile"] = input.profile;
  json["source"] = input.source;
  json["drillHash"] = report.drill_hash;
  json["drillFile"] = to_toml(drill);
  json["seeds"] = {{"first", input.runs.front().seed},
                   {"last", input.runs.back().seed},
                   {"count", input.runs.size()},
                   {"failed", report.failed_runs()}};
  json["objectives"] = array_of(report.objectives);
  json["steadyState"] = array_of(report.steady_state);
  json["promises"] = array_of(report.promises);
  json["failures"] = array_of(report.failures);
  json["worst"] = worst_of(report);
  json["simulatedOnly"] = report.simulated_only;
  json["coverage"] = {{"met", report.covered}, {"notMet", report.not_covered}};
  json["speed"] = speed_of(input);
  json["runs"] = runs_of(drill, input.runs);
  json["live"] = live_runs_of(input);
  return input::dump_json(json);
}

}  // namespace hearth::drill
