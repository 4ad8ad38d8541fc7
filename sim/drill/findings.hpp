#pragma once
// What an operator's tools showed during a simulated run, and whether that was enough.

#include "actors/health/alerts.hpp"
#include "sim/drill/plan.hpp"
#include "sim/drill/user_waits.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::drill {

/// Users must not be served badly for longer while no check fails.
inline constexpr Millis unnoticed_max{60'000};

/// Finding is a failing health check, or a line of `hearth cluster check`, for as long as it
/// lasted.
struct Finding {
  health::Check check = health::Check::other;
  std::string text;
  std::vector<std::string> servers;  ///< Whose check it is. Empty for `hearth cluster check`.
  Millis begin{0};
  Millis end{0};
  std::string about = {};  ///< The first server that `text` names, if any.

  /// "eu/edge/1: this edge is overloaded, ..."
  [[nodiscard]] std::string line() const;
};

/// CriticalAlert is an alert of deploy/monitoring/alerts.yml that promtool has seen in a run.
struct CriticalAlert {
  std::string name;
  std::optional<Millis> at;  ///< When it first fired. Nothing: it was pending when the run ended.
};

/// ServerSample is what a server is and carries, from `at` until its next sample.
struct ServerSample {
  enum class State : std::uint8_t { up, troubled, down };
  static constexpr std::array<std::string_view, 3> state_names{"up", "troubled", "down"};

  Millis at{0};
  std::string server;
  State state = State::up;
  std::uint64_t leads = 0;
  std::uint64_t homes = 0;
  std::uint64_t streams = 0;
  bool is_out_of_dns = false;

  friend bool operator==(const ServerSample&, const ServerSample&) = default;
};

struct RunOutcome;

/// From the first fault to the first finding after it. Nothing: there was none.
[[nodiscard]] std::optional<Millis> detection_time(const RunOutcome& run);

/// Of those that fired from the first fault on. Null if none did, or if promtool has not judged.
[[nodiscard]] const CriticalAlert* first_alert(const RunOutcome& run);

/// Why no check has to show that fault: docs/limits.md. Empty if one has to.
[[nodiscard]] std::string_view why_unseen(const FaultAction& action, const Topology& topology);

/// Joins the bad times that are less than 10 s apart into stretches.
[[nodiscard]] std::vector<Period> stretches_of(const std::vector<Period>& bad_times);

/// The most bad time of one stretch that had no finding since the first fault, and no fault that
/// `why_unseen` excuses.
[[nodiscard]] Millis unnoticed_time(const Drill& drill, const std::vector<Period>& bad_times,
                                    const std::vector<Finding>& findings);

}  // namespace hearth::drill
