#include "sim/drill/recovery.hpp"

#include <range/v3/algorithm/find.hpp>

#include <algorithm>
#include <cmath>
#include <utility>

namespace hearth::drill {
namespace {

/// The time of the newest observation that by itself keeps (`good`) or violates the bound.
Millis newest_observation(const Reading& reading, const SteadyState& bound, Millis now, bool good) {
  auto newest = Millis::min();
  for (const auto& one : reading.observations) {
    if (bound.holds(one.value) == good) {
      newest = std::max(newest, now - one.age);
    }
  }
  return newest;
}

std::optional<Millis> rto_of(const Drill& drill, const Sampled& sampled) {
  auto restored = first_fault(drill);
  for (const auto& [bound, breach] : sampled.breaches) {
    if (!breach.recovered) {
      return std::nullopt;
    }
    restored = std::max(restored, breach.until);
  }
  if (restored + drill.objectives.hold > sampled.end) {
    return std::nullopt;
  }
  return restored - first_fault(drill);
}

Millis since_detection(const Sampled& sampled, Millis restored) {
  auto detected = restored;
  for (const auto& [bound, breach] : sampled.breaches) {
    detected = std::min(detected, breach.detected);
  }
  return restored - detected;
}

/// With less than a hundred commands in the probe's window the slowest is its P99.
std::optional<Millis> longest_delay(const Drill& drill, const Sampled& sampled) {
  const auto found = sampled.by_probe.find("directory.commit_p99");
  if (found == sampled.by_probe.end()) {
    return std::nullopt;
  }
  double usual = 0;
  double longest = 0;
  for (const auto& one : found->second) {
    auto& slowest = one.at > first_fault(drill) ? longest : usual;
    slowest = std::max(slowest, one.value);
  }
  return Millis(std::llround(std::max(longest - usual, 0.0)));
}

void watch_commands(const Drill& drill, Millis at,
                    const std::function<Reading(const SteadyState&)>& read, Sampled& sampled) {
  const auto end = faults_end(drill);
  if (end == first_fault(drill)) {
    sampled.commands_during_faults = Reading{};
  } else if (at >= end) {
    const auto window = at - first_fault(drill);
    sampled.commands_during_faults =
        drill.workload.commands_per_s == 0
            ? Reading{}
            : read({"directory.success_ratio", Side::at_least, 0, window});
    sampled.browsers_during_faults = read({"edge.success_ratio", Side::at_least, 0, window}).judged;
  }
}

/// For so long, the samples of `probe` still show an outage that is over.
Millis window_of(const Drill& drill, std::string_view probe) {
  const auto bound = ranges::find(drill.steady_state, probe, &SteadyState::probe);
  return bound == drill.steady_state.end() ? SteadyState{}.window : bound->window;
}

}  // namespace

Millis first_fault(const Drill& drill) {
  return drill.method.empty() ? Millis{0} : drill.method.front().at;
}

void watch_bounds(const Drill& drill, Millis at,
                  const std::function<Reading(const SteadyState&)>& read, Sampled& sampled) {
  if (at <= first_fault(drill)) {
    return;
  }
  if (!sampled.commands_during_faults && at >= last_moment(drill.method)) {
    watch_commands(drill, at, read, sampled);
  }
  for (std::size_t i = 0; i < drill.steady_state.size(); ++i) {
    const auto& bound = drill.steady_state[i];
    const auto reading = read(bound);
    const auto bad = newest_observation(reading, bound, at, false);
    if (reading.judged && !bound.holds(*reading.judged) && bad >= first_fault(drill)) {
      auto& breach = sampled.breaches.try_emplace(i, Breach{at, bad, false}).first->second;
      if (bad > breach.until) {
        breach = {breach.detected, bad, false};
      }
    }
    if (const auto found = sampled.breaches.find(i); found != sampled.breaches.end()) {
      // Streams that play well produce neither openings nor gaps, so there silence is good news.
      const bool is_sparse = bound.probe == "stream.open_p99" || bound.probe == "stream.gap_p95";
      const auto good = is_sparse ? at : newest_observation(reading, bound, at, true);
      found->second.recovered = found->second.recovered || good > found->second.until;
    }
  }
}

void judge_recovery(const Drill& drill, Sampled sampled, RunOutcome& outcome) {
  const auto first = first_fault(drill);
  outcome.faults = planned_bands(drill.method);
  if (outcome.findings) {
    outcome.unnoticed = unnoticed_time(drill, sampled.users.bad_times, *outcome.findings);
  }
  if (sampled.users.total > 0) {
    sampled.users.bad_times = stretches_of(sampled.users.bad_times);
    outcome.users = sampled.users;
  }
  outcome.edge_success_ratio = sampled.browsers_during_faults;
  outcome.rto = rto_of(drill, sampled);
  outcome.commands_delay = longest_delay(drill, sampled);
  outcome.commands_success_ratio = sampled.commands_during_faults.value_or(Reading{}).judged;
  outcome.outages.clear();
  for (const auto& [bound, breach] : sampled.breaches) {
    const bool is_over = breach.recovered && breach.until + drill.objectives.hold <= sampled.end;
    outcome.outages.push_back({drill.steady_state[bound].probe, bound, breach.detected,
                               is_over ? std::optional(breach.until) : std::nullopt});
  }
  std::optional<Millis> restored;
  if (outcome.rto) {
    outcome.rto_from_detection = since_detection(sampled, first + *outcome.rto);
    restored = first + *outcome.rto;
  }
  for (auto& [name, samples] : sampled.by_probe) {
    ProbeSeries series{name, std::move(samples), {}, {}, {}};
    const auto memory = sampled.breaches.empty() ? Millis{0} : window_of(drill, name);
    split_series(series, first, restored ? std::optional(*restored + memory) : std::nullopt);
    outcome.probes.push_back(std::move(series));
  }
  if (!drill.method.empty()) {
    outcome.phases.push_back({Phase::inject, first, first});
    if (restored) {
      outcome.phases.push_back({Phase::converge, first, *restored});
    }
  }
}

}  // namespace hearth::drill
