#pragma once

#include "sim/drill/plan.hpp"
#include "sim/program/drill_commands.hpp"

#include <chrono>
#include <cstddef>

namespace hearth::sim {

/// SeedBudget limits the real time of a run for which nobody chose a number of seeds: one without
/// `--seeds`, of a shipped drill or of a file that keeps the default of `[sim] seeds`.
class SeedBudget final {
 public:
  /// No seed begins later, so the report comes within two minutes if a seed takes less than one.
  static constexpr std::chrono::seconds limit{60};

  SeedBudget(const RunSettings& settings, const drill::Drill& drill);

  /// Whether another seed may begin.
  [[nodiscard]] bool allows(std::chrono::milliseconds elapsed) const {
    return !applies_ || elapsed < limit;
  }
  /// Says on stderr how to run the seeds that the limit left out, if there are any.
  void tell(std::size_t ran, std::size_t wanted) const;

 private:
  bool applies_;
};

}  // namespace hearth::sim
