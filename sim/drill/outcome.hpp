#pragma once
// What one run of a drill measured. Filled by whoever runs it; judged here.
// All times count as in the drill: from the moment when the steady state was first reached.

#include "messages/base/result.hpp"
#include "sim/drill/findings.hpp"
#include "sim/drill/plan.hpp"
#include "sim/drill/server_load.hpp"
#include "sim/drill/user_waits.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::drill {

enum class Verdict : std::uint8_t { held, failed };
[[nodiscard]] std::string_view name_of(Verdict verdict);

/// Something acknowledged that is not there any more.
struct LostEvent {
  std::string stream;  ///< "us/directory/1 accounts"
  std::string kind;    ///< "device_enrolled"
  std::string id;
  Millis at{0};      ///< Acknowledged then.
  std::string text;  ///< For people: what it was.
};

struct Violation {
  std::string promise;  ///< "P5"
  Millis at{0};
  std::string node;
  std::string message;
};

struct Sample {
  Millis at{0};
  double value = 0;
};

/// A probe all through the run, and its mean over three parts of it: until the first fault, until
/// the RTO (or the end), and from there.
struct ProbeSeries {
  std::string probe;
  std::vector<Sample> samples;  ///< In the order of time; about one a second is enough.
  std::optional<double> before;
  std::optional<double> during;
  std::optional<double> after;
};

/// What the system did about the first fault, in this order. A phase that did not happen is absent.
enum class Phase : std::uint8_t { inject, detect, reroute, reconnect, converge };
[[nodiscard]] std::string_view name_of(Phase phase);

struct PhaseSpan {
  Phase phase = Phase::inject;
  Millis begin{0};
  Millis end{0};
};

struct FaultBand {
  std::string label;  ///< `one_line(action)`
  Millis begin{0};
  std::optional<Millis> end;              ///< Nothing: to the end of the run.
  std::vector<std::string> victims = {};  ///< Those that a simulated run has drawn.
  /// Only the drill's file has this step: a live run was observed, or was aborted before it.
  bool is_planned = false;
};

/// Outage spans all violations of one bound of the steady state after the first fault.
struct Outage {
  std::string probe;
  std::uint64_t bound = 0;    ///< Its index in the steady state.
  Millis begin{0};            ///< When the probe first left the bound.
  std::optional<Millis> end;  ///< The last time a user was served badly. Nothing: no recovery.
};

struct RunOutcome {
  std::uint64_t seed = 0;
  std::uint64_t trace_hash = 0;
  Millis simulated{0};  ///< How long the run was.
  /// Why the simulator's process ended before the run did: a signal, and what it said last.
  /// Nothing else was measured then.
  std::optional<std::string> crashed;
  /// Where two runs of the seed part that ought to be the same one.
  std::optional<std::string> diverged;
  /// Why a live run was ended before its time: all was healed, and what was measured stands.
  std::optional<std::string> aborted;
  /// Of a live run: objectives and probes that cannot be seen from outside, by their names.
  std::vector<std::string> not_measured;
  /// The operator caused the faults. They are planned from the first outage on, if one was seen.
  bool is_observed = false;

  /// Nothing: nobody asked for anything, or the run is from before users were counted.
  std::optional<Users> users;
  /// From the first injection, or its detection, to the first moment after which every probe held.
  /// Nothing: that moment never came.
  std::optional<Millis> rto;
  std::optional<Millis> rto_from_detection;
  std::vector<LostEvent> lost_events;
  std::optional<Millis> staleness;  ///< The worst of presence. Nothing: not measured.
  std::optional<double> sessions_resumed_ratio;
  /// How much longer than any before the first fault an account's command took after it. Nothing:
  /// none was sent.
  std::optional<Millis> commands_delay;
  /// Commands answered in time while the faults lasted. Nothing: no fault lasted, or none was sent.
  std::optional<double> commands_success_ratio;
  std::optional<double> edge_success_ratio;  ///< The same of the requests through edges.

  /// In the order of their beginnings. Nothing: a live run, or one of an earlier release.
  std::optional<std::vector<Finding>> findings;
  std::optional<Millis> unnoticed;           ///< See `unnoticed_time`.
  std::vector<ServerSample> server_samples;  ///< In the order of time.
  /// In the order of time, with the pending ones last. Nothing: promtool has not judged the run.
  std::optional<std::vector<CriticalAlert>> alerts;

  /// Whether it looked at that objective or probe at all.
  [[nodiscard]] bool measures(std::string_view name) const;

  std::vector<Outage> outages;  ///< In the order of the steady state.
  /// Keys of the workload, or faults that make load, of which nothing happened. Each fails the run.
  std::vector<std::string> idle_workload;
  std::vector<ProbeSeries> probes;
  std::vector<Violation> violations;
  std::vector<std::string> waiting_for;  ///< Who waits for what, where the run did not converge.
  std::optional<ServerLoad> servers;     ///< Nothing: a live run, or one that never began.
  std::vector<WorkSeries> work;          ///< Of a simulated run, for each role that was called.
  std::vector<FaultBand> faults;
  std::vector<PhaseSpan> phases;
  std::map<std::string, std::uint64_t> counters;  ///< Messages, frames, syncs, ...
  std::vector<std::string> covered;               ///< Texts of the HEARTH_PROBEs that were met.
};

/// What `outcome` breaks, the gravest first, in words without numbers: two runs that fail for the
/// same reason have the same ones. Empty: it held.
[[nodiscard]] std::vector<std::string> failures_of(const Drill& drill, const RunOutcome& outcome);

/// How long after the run's first fault the outage ended. Nothing: never. An observed run's fault
/// begins when the operator causes it, whatever the drill's file says.
[[nodiscard]] std::optional<Millis> recovery_time(const Drill& drill, const RunOutcome& run,
                                                  const Outage& outage);
/// Whether the run's outage by itself misses the drill's objective `rto`.
[[nodiscard]] bool misses_rto(const Drill& drill, const RunOutcome& run, const Outage& outage);

/// The keys of all that the drill judges by one number of a run; `rto` is judged by its probes.
[[nodiscard]] std::vector<std::string> judged_objectives(const Drill& drill);
[[nodiscard]] bool misses_objective(const Drill& drill, const RunOutcome& outcome,
                                    std::string_view key);

/// Whether the drill has an objective about alerts that promtool has not judged in this simulated
/// run. That fails the run.
[[nodiscard]] bool lacks_alerts(const Drill& drill, const RunOutcome& run);

/// Whether the run holds but for objectives of time, which `Objectives::percentile` may excuse.
[[nodiscard]] bool is_at_worst_slow(const Drill& drill, const RunOutcome& outcome);

[[nodiscard]] Verdict verdict_of(const Drill& drill, const RunOutcome& outcome);

/// All of a run, samples included, and back. Errors: `value_invalid`, with the member that is
/// wrong.
[[nodiscard]] std::string to_json(const RunOutcome& run);
[[nodiscard]] Result<RunOutcome> outcome_from_json(std::string_view text);

/// The bands of a method as planned; a driver that draws nodes labels them better.
[[nodiscard]] std::vector<FaultBand> planned_bands(const FaultPlan& method);

/// When the last fault is over, by itself, by a remedy or by the rollback.
[[nodiscard]] Millis faults_end(const Drill& drill);

/// Fills `before`, `during` and `after` from the samples.
void split_series(ProbeSeries& series, Millis first_fault, std::optional<Millis> restored);

}  // namespace hearth::drill
