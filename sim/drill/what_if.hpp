#pragma once
// One drill with several values of one key, each played on the same seeds.

#include "sim/drill/report.hpp"
#include "sim/drill/variation.hpp"

#include <string>
#include <vector>

namespace hearth::drill {

struct VariedReport {
  Variation variation;
  Report report;
};

/// At least one, in the order in which the values were given.
using WhatIf = std::vector<VariedReport>;

/// A table with a bar for each value's longest wait, and the values that hold.
[[nodiscard]] std::string to_text(const WhatIf& what_if);
[[nodiscard]] std::string to_json(const WhatIf& what_if);
/// The page links the report of the Nth value as `N/report.html`.
[[nodiscard]] std::string to_html(const WhatIf& what_if);

}  // namespace hearth::drill
