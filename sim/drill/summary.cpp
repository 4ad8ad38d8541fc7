#include "sim/drill/summary.hpp"

#include "sim/drill/words.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace hearth::drill {
namespace {

std::string bound_text(const SteadyState& bound) {
  const auto* probe = find_probe(bound.probe);
  const bool has_window = !bound.probe.starts_with("home.") &&
                          bound.probe != "session.connected_ratio" &&
                          (probe == nullptr || probe->unit != ProbeUnit::count);
  return fmt::format("{} {}{}", bound.side == Side::at_least ? "at least" : "at most",
                     value_text(probe == nullptr ? ProbeUnit::count : probe->unit, bound.bound),
                     has_window ? " over " + spoken(bound.window) : "");
}

/// LateRuns adds up the runs in which one bound missed the recovery objective.
struct LateRuns {
  std::size_t count = 0;
  Millis latest{0};  ///< `Millis::max()` if one never recovered.

  LateRuns(const Drill& drill, const std::vector<RunOutcome>& runs, std::size_t bound) {
    for (const auto& run : runs) {
      for (const auto& outage : run.outages) {
        if (outage.bound == bound && misses_rto(drill, run, outage)) {
          ++count;
          latest = std::max(latest, recovery_time(drill, run, outage).value_or(Millis::max()));
        }
      }
    }
  }

  [[nodiscard]] std::string text() const {
    return latest == Millis::max() ? "it never recovered" : "it recovered after " + spoken(latest);
  }
};

std::string users_text(const Users& users) {
  std::vector<std::string> counts;
  for (std::size_t i = 0; i < user_kinds.size(); ++i) {
    if (users.by_kind.at(i).total > 0) {
      counts.push_back(count_text(users.by_kind.at(i), user_kinds.at(i)));
    }
  }
  if (counts.empty()) {  // Reports of earlier releases do not tell the kinds apart.
    counts.push_back(count_text({users.affected, users.total}, "user"));
  }
  if (users.affected == 0) {
    return fmt::format("{} were affected, and nobody waited more than {}", enumerated(counts),
                       spoken(users.longest_wait));
  }
  const auto median = users.affected > 1 && users.median_wait
                          ? fmt::format(" (median {})", spoken(*users.median_wait))
                          : std::string{};
  const auto unserved = users.unserved > 0
                            ? fmt::format("; {} still waited when the run ended", users.unserved)
                            : std::string{};
  return fmt::format("{} {} affected, and waited up to {}{}{}", enumerated(counts),
                     users.affected == 1 && counts.size() == 1 ? "was" : "were",
                     spoken(users.longest_wait), median, unserved);
}

std::string awaited_text(const NamedWait& wait) {
  // In the order of `Wait::Kind`.
  constexpr std::array awaited{"a page", "an account command", "a stream to start",
                               "a stream to go on", "an answer through an edge"};
  return awaited.at(static_cast<std::size_t>(wait.kind)) + (wait.home ? " from " + *wait.home : "");
}

std::string run_name(const RunOutcome& run, const std::vector<RunOutcome>& runs, bool is_live) {
  return is_live ? fmt::format("live run {}", &run - runs.data() + 1)
                 : fmt::format("seed {}", run.seed);
}

std::vector<std::string> users_details(const Users& users, const std::vector<RunOutcome>& runs,
                                       bool is_live) {
  std::vector<std::string> details;
  if (users.longest) {
    details.push_back(fmt::format("The longest wait began at {}, when {} waited for {}.",
                                  spoken(users.longest->since), users.longest->user,
                                  awaited_text(*users.longest)));
  }
  std::vector<std::string> most;
  for (const auto& [kind, count, run] : most_affected(runs)) {
    if (count.affected > 0) {
      most.push_back(
          fmt::format("{} ({})", count_text(count, kind), run_name(*run, runs, is_live)));
    }
  }
  if (runs.size() > 1 && !most.empty()) {
    details.push_back(fmt::format("The most affected in any run: {}.", enumerated(most)));
  }
  return details;
}

/// `value` is a recovery time, which may never have come, or a number of changes.
std::string recovery_text(const ObjectiveResult& result, std::optional<double> value) {
  if (result.name == "rpo_events") {
    return fmt::format("{} lost change{}", value.value_or(0), value == 1 ? "" : "s");
  }
  if (!value) {
    return "no recovery";
  }
  return value == 0 ? "no outage" : value_text(result.unit, *value);
}

/// Each live run has to meet the objective, so the worst one counts.
std::string live_recovery_text(const Report& report, const ObjectiveResult& result,
                               const Distribution& measured) {
  const bool is_aborted = std::ranges::any_of(
      report.input.live, [](const RunOutcome& run) { return run.aborted.has_value(); });
  // An aborted run may have seen a loss, but not the end of an outage, nor that nothing was lost.
  const bool has_loss = result.name == "rpo_events" && measured.worst() > 0;
  return measured.runs() == 0 || (is_aborted && !has_loss)
             ? "not measured live"
             : "measured " + recovery_text(result, measured.worst());
}

std::string beside_objective(const Report& report, const ObjectiveResult& result) {
  std::vector<std::string> parts;
  if (result.measured) {
    parts.push_back(live_recovery_text(report, result, *result.measured));
  }
  // A percentile excuses slow seeds, but no loss.
  const auto percent = result.name == "rto" ? report.input.drill.objectives.percentile : 100;
  parts.push_back(fmt::format("predicted {} ({})",
                              recovery_text(result, result.predicted.percentile(percent)),
                              percent < 100 ? fmt::format("P{}", percent) : "worst seed"));
  parts.push_back(result.objective
                      ? "objective at most " + value_text(result.unit, *result.objective)
                      : "no objective");
  return fmt::to_string(fmt::join(parts, "; "));
}

}  // namespace

std::vector<KeyFact> key_facts(const Report& report) {
  const auto& input = report.input;
  std::vector<KeyFact> facts;
  if (input.live.empty()) {
    facts.push_back({"Cluster", "simulated, in " + enumerated(input.drill.topology.regions)});
  } else if (input.cluster) {
    facts.push_back({"Cluster", *input.cluster + (report.is_observed() ? ", observed" : "")});
  }
  if (input.date) {
    facts.push_back({"Date", *input.date});
  }
  for (const auto& result : report.objectives) {
    if (result.name == "rto" || result.name == "rpo_events") {
      facts.push_back({result.name == "rto" ? "RTO" : "RPO", beside_objective(report, result)});
    }
  }
  return facts;
}

std::string count_text(const UserCount& count, std::string_view kind) {
  const auto grouped = [](auto number) {  // As the picture of the cluster writes it: 44,400.
    auto text = std::to_string(number);
    for (auto digits = text.size(); digits > 3; digits -= 3) {
      text.insert(digits - 3, ",");
    }
    return text;
  };
  return fmt::format("{} of {} {}{}", grouped(count.affected), grouped(count.total), kind,
                     count.total == 1 ? "" : "s");
}

const RunOutcome* longest_waiting(const std::vector<RunOutcome>& runs) {
  const auto worst = std::ranges::max_element(runs, {}, [](const RunOutcome& run) {
    return run.users ? run.users->longest_wait : Millis::min();
  });
  return worst != runs.end() && worst->users ? &*worst : nullptr;
}

std::vector<MostAffected> most_affected(const std::vector<RunOutcome>& runs) {
  std::vector<MostAffected> kinds;
  for (std::size_t i = 0; i < user_kinds.size(); ++i) {
    MostAffected most{user_kinds.at(i), {}};
    for (const auto& run : runs) {
      const auto count = run.users ? run.users->by_kind.at(i) : UserCount{};
      if (count.total > 0 && (most.run == nullptr || count.affected > most.count.affected)) {
        most = {most.kind, count, &run};
      }
    }
    if (most.run != nullptr) {
      kinds.push_back(most);
    }
  }
  return kinds;
}

std::vector<UsersLine> users_lines(const Report& report) {
  std::vector<UsersLine> lines;
  const bool is_live_first = featured_run(report).is_live;
  for (const bool is_live : {is_live_first, !is_live_first}) {
    const auto& runs = is_live ? report.input.live : report.input.runs;
    const auto* run = longest_waiting(runs);
    if (run == nullptr) {
      continue;
    }
    auto name = run_name(*run, runs, is_live);
    if (runs.size() > 1) {
      name += fmt::format(", the longest wait among {} runs", runs.size());
    }
    const auto users = run->users.value_or(Users{});
    lines.push_back({std::move(name), users_text(users), users_details(users, runs, is_live)});
  }
  return lines;
}

std::string tally_text(const Report& report) {
  const bool held = report.verdict == Verdict::held;
  const auto tally = [&report, held](const std::vector<Verdict>& verdicts, std::string_view what) {
    return fmt::format("{} of {} {}{}",
                       std::count(verdicts.begin(), verdicts.end(), report.verdict),
                       verdicts.size(), what, held ? "" : " failed");
  };
  auto seeds = tally(report.verdicts, "seeds");
  if (held && report.failed_runs() > 0) {
    seeds += fmt::format(" (times are judged at P{})", report.input.drill.objectives.percentile);
  }
  return report.live_verdicts.empty() ? seeds
                                      : seeds + ", " + tally(report.live_verdicts, "live runs");
}

std::string seeds_text(const Report& report) {
  const auto& runs = report.input.runs;
  std::vector<std::string> ranges;
  for (std::size_t first = 0, last = 0; first < runs.size(); first = ++last) {
    while (last + 1 < runs.size() && runs[last + 1].seed == runs[last].seed + 1) {
      ++last;
    }
    ranges.push_back(first == last ? fmt::format("{}", runs[first].seed)
                                   : fmt::format("{} to {}", runs[first].seed, runs[last].seed));
  }
  return fmt::format("{} {}", runs.size() == 1 ? "seed" : "seeds", fmt::join(ranges, ", "));
}

FeaturedRun featured_run(const Report& report) {
  const auto& verdicts = report.live_verdicts;
  const auto failed = std::find(verdicts.begin(), verdicts.end(), Verdict::failed);
  if (failed == verdicts.end() && (verdicts.empty() || report.failed_runs() > 0)) {
    return {fmt::format("seed {}", report.worst_run().seed), &report.worst_run()};
  }
  const auto index =
      failed == verdicts.end() ? 0 : static_cast<std::size_t>(failed - verdicts.begin());
  return {fmt::format("live run {}", index + 1), &report.input.live[index], true};
}

std::vector<FailedProbe> failed_probes(const Report& report) {
  const auto& input = report.input;
  const auto& drill = input.drill;
  std::vector<FailedProbe> failed;
  for (std::size_t i = 0; i < drill.steady_state.size(); ++i) {
    const LateRuns seeds(drill, input.runs, i);
    const LateRuns live(drill, input.live, i);
    if (seeds.count + live.count == 0) {
      continue;
    }
    const auto worst =
        seeds.count > 0 && live.count > 0
            ? fmt::format("{} live, and {} in the simulator", live.text(), seeds.text())
            : (live.count > 0 ? live : seeds).text();
    const auto of_live =
        input.live.empty() ? std::string{}
                           : fmt::format(" and {} of {} live runs", live.count, input.live.size());
    failed.push_back(
        {drill.steady_state[i],
         fmt::format("({}) missed the recovery objective of {} in {} of {} seeds{}; at worst {}",
                     bound_text(drill.steady_state[i]), spoken(*drill.objectives.rto), seeds.count,
                     input.runs.size(), of_live, worst)});
  }
  return failed;
}

std::string runbook_link(std::string_view alert) {
  std::string anchor(alert);
  std::ranges::transform(anchor, anchor.begin(),
                         [](unsigned char each) { return static_cast<char>(std::tolower(each)); });
  return fmt::format("{} (docs/operating/alerts.md#{})", alert, anchor);
}

std::vector<TimelineEvent> bad_moment_events(const RunOutcome& run) {
  std::vector<TimelineEvent> events;
  for (const auto& [period, last] : run.users.value_or(Users{}).bad_moments) {
    events.push_back(
        {period.begin, fmt::format("bad until {}; the last to wait was {}, for {}",
                                   spoken(period.end), last.user, awaited_text(last))});
  }
  return events;
}

std::vector<TimelineEvent> timeline_events(const RunOutcome& run) {
  std::vector<TimelineEvent> events;
  for (const auto& band : run.faults) {
    events.push_back({band.begin, (band.is_planned ? "planned: " : "fault: ") + band.label});
    if (band.end && *band.end > band.begin) {
      events.push_back({*band.end, "fault ends: " + band.label});
    }
  }
  for (const auto& outage : run.outages) {
    // A probe is read at intervals, so a short outage can be over before it is detected.
    events.push_back({std::min(outage.begin, outage.end.value_or(outage.begin)),
                      fmt::format("{} leaves its bound{}", outage.probe,
                                  outage.end ? "" : " and does not recover")});
    if (outage.end) {
      events.push_back({*outage.end, outage.probe + " recovers"});
    }
  }
  for (const auto& finding : run.findings.value_or(std::vector<Finding>{})) {
    events.push_back(
        {finding.begin,
         fmt::format("finding for {}, {}", spoken(finding.end - finding.begin), finding.line())});
  }
  for (const auto& [name, at] : run.alerts.value_or(std::vector<CriticalAlert>{})) {
    if (at) {
      events.push_back({*at, "critical alert " + runbook_link(name)});
    }
  }
  if (!run.violations.empty()) {
    const auto& first = run.violations.front();
    const auto what =
        first.promise.starts_with('P') ? first.promise + " broken" : broken_text(first.promise);
    const auto headline = first.message.substr(0, first.message.find('\n'));
    events.push_back({first.at, fmt::format("{}, {}: {}", what, first.node, headline)});
  }
  if (run.rto && !run.faults.empty() && !run.outages.empty()) {
    events.push_back(
        {run.faults.front().begin + *run.rto,
         fmt::format("service is restored, {} after the first fault", spoken(*run.rto))});
  }
  std::stable_sort(events.begin(), events.end(),
                   [](const auto& a, const auto& b) { return a.at < b.at; });
  // Several bounds of one probe can be left together.
  const auto is_repeated = [](const auto& a, const auto& b) {
    return a.at == b.at && a.text == b.text;
  };
  events.erase(std::unique(events.begin(), events.end(), is_repeated), events.end());
  return events;
}

}  // namespace hearth::drill
