#pragma once

#include "messages/base/types.hpp"

#include <limits>
#include <optional>
#include <vector>

namespace hearth::drill {

/// Observation is one request, stream or home as a probe counts it.
struct Observation {
  /// The duration of a request that failed. It exceeds every bound.
  static constexpr double failed = std::numeric_limits<double>::infinity();

  Millis age{0};  ///< Zero for a request that is still waiting.
  double value = 0;
};

/// Reading is the state of one probe over one window. It keeps the single observations, because
/// their ages tell when an outage ended, which the window's mean or percentile cannot.
struct Reading {
  std::vector<Observation> observations;
  std::optional<double> shown;   ///< For reports: durations leave out the failed requests.
  std::optional<double> judged;  ///< For bounds: with the failed requests.

  /// A running total, which has no window.
  [[nodiscard]] static Reading of_total(double total) {
    return {{{Millis{0}, total}}, total, total};
  }
};

}  // namespace hearth::drill
