#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace hearth::home {

/// WorkBudget limits the work that the library does in one step of its state machine. It counts
/// units and reads no clock, so the same inputs always take the same steps. A unit is about a
/// microsecond of an optimised build.
class WorkBudget {
 public:
  static constexpr std::size_t step_units = 5000;

  explicit WorkBudget(std::size_t units = step_units) : units_(units) {}
  [[nodiscard]] static WorkBudget unlimited() { return WorkBudget(SIZE_MAX); }

  [[nodiscard]] bool has_room() const { return units_ != 0; }
  void spend(std::size_t units) { units_ -= std::min(units, units_); }
  /// Charges for as many of `count` items as fit, at least one if `has_room`, and returns how many.
  [[nodiscard]] std::size_t take(std::size_t count, std::size_t units_each) {
    const auto taken =
        std::min(count, has_room() ? std::max<std::size_t>(units_ / units_each, 1) : 0);
    spend(taken * units_each);
    return taken;
  }

 private:
  std::size_t units_;
};

}  // namespace hearth::home
