#pragma once
// What a report opens with, in the same words for the terminal and the page.

#include "sim/drill/report.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace hearth::drill {

/// "3 of 3 seeds failed", or "3 of 3 seeds" of a drill that held; live runs follow after a comma.
[[nodiscard]] std::string tally_text(const Report& report);

/// KeyFact is a line of a report's head, such as "RTO" and "2.2 s measured, ...".
struct KeyFact {
  std::string_view name;
  std::string text;
};

/// The cluster, the date, and the RTO and RPO beside their objectives, as far as they are known.
[[nodiscard]] std::vector<KeyFact> key_facts(const Report& report);

/// "seeds 1 to 20", "seed 7", or "seeds 1 to 4, 6" after an interruption.
[[nodiscard]] std::string seeds_text(const Report& report);

/// The run in which a user waited longest, or null if none counted users.
[[nodiscard]] const RunOutcome* longest_waiting(const std::vector<RunOutcome>& runs);

/// MostAffected is the run that affected the most users of one kind. It points into the runs.
struct MostAffected {
  std::string_view kind;  ///< Of `user_kinds`.
  UserCount count;
  const RunOutcome* run = nullptr;
};

/// One for each kind of user that the runs had.
[[nodiscard]] std::vector<MostAffected> most_affected(const std::vector<RunOutcome>& runs);

/// "3 of 30 clients"
[[nodiscard]] std::string count_text(const UserCount& count, std::string_view kind);

/// UsersLine says how many users one run affected, and how long they waited.
struct UsersLine {
  std::string run;   ///< "seed 7, the longest wait among 20 runs", or "live run 1"
  std::string text;  ///< "3 of 30 clients were affected, and waited up to 2 s (median 1.5 s)"
  /// Sentences on who waited longest, and on the most affected in any run.
  std::vector<std::string> details;
};

/// One line for the seeds and one for the live runs, if they counted users. That of the featured
/// run's kind comes first.
[[nodiscard]] std::vector<UsersLine> users_lines(const Report& report);

/// FeaturedRun is the run whose timeline opens the report. It points into the report.
struct FeaturedRun {
  std::string name;  ///< "seed 7" or "live run 1"
  const RunOutcome* run = nullptr;
  bool is_live = false;
};

/// The first live run that failed, else the worst seed if it failed, else the first live run, else
/// the worst seed.
[[nodiscard]] FeaturedRun featured_run(const Report& report);

/// FailedProbe is a bound of the steady state that was restored too late, or never.
struct FailedProbe {
  SteadyState bound;
  std::string text;  ///< The bound, in how many runs it failed, and the worst of them.
};

/// In the order of the drill's file.
[[nodiscard]] std::vector<FailedProbe> failed_probes(const Report& report);

struct TimelineEvent {
  Millis at{0};
  std::string text;
};

/// The alert's name, and where the manual has its runbook.
[[nodiscard]] std::string runbook_link(std::string_view alert);

/// One for each of the run's bad moments, with the user behind it.
[[nodiscard]] std::vector<TimelineEvent> bad_moment_events(const RunOutcome& run);

/// Faults, outages, findings, alerts, the first broken promise and the recovery, in order of time.
[[nodiscard]] std::vector<TimelineEvent> timeline_events(const RunOutcome& run);

}  // namespace hearth::drill
