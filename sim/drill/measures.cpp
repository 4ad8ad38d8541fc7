#include "sim/drill/measures.hpp"

#include <array>

namespace hearth::drill {
namespace {

std::optional<double> detection_of(const RunOutcome& run) {
  if (!run.findings || run.faults.empty()) {
    return std::nullopt;
  }
  return as_number(detection_time(run)).value_or(Measure::never);
}

std::optional<double> alert_time_of(const RunOutcome& run) {
  if (!run.alerts || run.faults.empty()) {
    return std::nullopt;
  }
  const auto* first = first_alert(run);
  return first == nullptr ? Measure::never
                          : as_number(first->at.value_or(Millis{0}) - run.faults.front().begin);
}

constexpr std::array measure_table{
    Measure{.key = "longest_wait",
            .says = "Longest wait of a user",
            .failure = "a user waited longer than the objective",
            .of =
                [](const RunOutcome& run) {
                  return run.users ? as_number(run.users->longest_wait) : std::nullopt;
                },
            .time = &Objectives::longest_wait,
            .place = 5,
            .must_be_measured = true},
    Measure{.key = "presence_staleness",
            .says = "Oldest presence shown",
            .failure = "presence older than its objective",
            .of = [](const RunOutcome& run) { return as_number(run.staleness); },
            .time = &Objectives::presence_staleness,
            .place = 1},
    Measure{.key = "sessions_resumed_ratio",
            .says = "Sessions resumed",
            .failure = "fewer sessions resumed than the objective",
            .of = [](const RunOutcome& run) { return run.sessions_resumed_ratio; },
            .ratio = &Objectives::sessions_resumed_ratio,
            .place = 2,
            .may_be_excused = false},
    Measure{.key = "commands_success_ratio",
            .says = "Commands in time during faults",
            .failure = "fewer commands succeeded during the fault than the objective",
            .of = [](const RunOutcome& run) { return run.commands_success_ratio; },
            .ratio = &Objectives::commands_success_ratio,
            .place = 4,
            .must_be_measured = true},
    Measure{.key = "commands_delay",
            .says = "Longest delay of a command",
            .failure = "a command was delayed longer than the objective",
            .of = [](const RunOutcome& run) { return as_number(run.commands_delay); },
            .time = &Objectives::commands_delay,
            .place = 3,
            .must_be_measured = true},
    Measure{.key = "served_badly",
            .says = "Time served badly",
            .failure = "users were served badly for longer than the objective",
            .of =
                [](const RunOutcome& run) {
                  return run.users ? as_number(run.users->served_badly) : std::nullopt;
                },
            .time = &Objectives::served_badly,
            .place = 6,
            .must_be_measured = true},
    Measure{.key = "edge_success_ratio",
            .says = "Phones in time during faults",
            .failure = "fewer phones were served during the fault than the objective",
            .of = [](const RunOutcome& run) { return run.edge_success_ratio; },
            .ratio = &Objectives::edge_success_ratio,
            .place = 7,
            .must_be_measured = true},
    Measure{.key = "detected_within",
            .says = "Time to the first finding",
            .failure = "no check showed the fault in time",
            .of = detection_of,
            .time = &Objectives::detected_within,
            .place = 8},
    Measure{.key = "unnoticed",
            .says = "Served badly while all was green",
            .failure = "users suffered while the operator's tools showed green",
            .of = [](const RunOutcome& run) { return as_number(run.unnoticed); },
            .time = &Objectives::unnoticed,
            .place = 9,
            .may_be_excused = false},
    Measure{.key = "alert_within",
            .says = "Time to a critical alert",
            .failure = "no critical alert fired in time",
            .of = alert_time_of,
            .time = &Objectives::alert_within,
            .place = 10,
            .may_be_excused = false}};

}  // namespace

std::optional<double> Measure::goal(const Objectives& objectives) const {
  return time != nullptr ? as_number(objectives.*time) : objectives.*ratio;
}

bool Measure::is_missed(const Objectives& objectives, const RunOutcome& run) const {
  const auto bound = goal(objectives);
  const auto value = of(run);
  return bound && value && (time != nullptr ? *value > *bound : *value < *bound);
}

std::span<const Measure> measures() {
  return measure_table;
}

std::optional<double> as_number(std::optional<Millis> duration) {
  return duration ? std::optional(static_cast<double>(duration->count())) : std::nullopt;
}

}  // namespace hearth::drill
