#pragma once

#include "sim/drill/outcome.hpp"

#include <limits>
#include <optional>
#include <span>
#include <string_view>

namespace hearth::drill {

/// Measure is an objective that judges one duration or one ratio of a run.
struct Measure {
  /// The value of what was watched for and did not happen.
  static constexpr double never = std::numeric_limits<double>::infinity();

  std::string_view key;
  std::string_view says;
  std::string_view failure;
  std::optional<double> (*of)(const RunOutcome&) = nullptr;  ///< Nothing: it was not measured.
  std::optional<Millis> Objectives::*time = nullptr;         ///< The goal is at most this,
  std::optional<double> Objectives::*ratio = nullptr;        ///< or at least this.
  int place = 0;                                             ///< Among the rows of a report.
  bool must_be_measured = false;
  bool may_be_excused = true;  ///< By `Objectives::percentile`.

  [[nodiscard]] std::optional<double> goal(const Objectives& objectives) const;
  [[nodiscard]] bool is_missed(const Objectives& objectives, const RunOutcome& run) const;
};

/// In the order of a drill's canonical text, and of a run's failures.
[[nodiscard]] std::span<const Measure> measures();

[[nodiscard]] std::optional<double> as_number(std::optional<Millis> duration);

}  // namespace hearth::drill
