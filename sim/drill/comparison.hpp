#pragma once
// Whether two reports differ by more than their seeds do.

#include "sim/drill/report.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::drill {

enum class Change : std::uint8_t { none, better, worse, unknown };

/// How `after` stands to `before`, by the Mann-Whitney test at 1 %. It is `unknown` where there are
/// so few values that no difference could pass that test.
[[nodiscard]] Change change_between(const Distribution& before, const Distribution& after,
                                    Side side);

struct Comparison {
  struct Row {
    ObjectiveResult before;
    ObjectiveResult after;
    Change change = Change::none;
  };
  std::vector<Row> rows;     ///< The share of failed seeds, then each objective that both measured.
  std::string other_drills;  ///< Names the two, if they differ.
  bool has_begun_to_fail = false;

  [[nodiscard]] bool has(Change change) const;
  [[nodiscard]] bool is_worse() const { return has_begun_to_fail || has(Change::worse); }
};

[[nodiscard]] Comparison compare(const Report& before, const Report& after);

[[nodiscard]] std::string to_text(const Comparison& comparison);
[[nodiscard]] std::string to_json(const Comparison& comparison);

}  // namespace hearth::drill
