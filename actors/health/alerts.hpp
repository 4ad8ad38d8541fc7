#pragma once
// Which Prometheus alert follows a failing check, and what its runbook says. A test holds the table
// to deploy/monitoring/alerts.yml.

#include "messages/base/types.hpp"

#include <span>
#include <string>
#include <string_view>

namespace hearth::health {

struct Alert {
  std::string_view check;
  std::string_view name;  ///< Empty if only `hearth cluster check` has the finding.
  Millis after{0};        ///< How long the finding must last.
  /// What the alert's rule reads, if that is not the check's own gauge.
  std::string_view metric = {};
};

/// Checks that name a cause stand before those that show its effects.
[[nodiscard]] std::span<const Alert> alerts();
/// A check that the table lacks gets its last row.
[[nodiscard]] const Alert& alert_of(std::string_view check);

/// The alert's section of docs/operating/alerts.md, without markup. Empty if there is none.
[[nodiscard]] std::string runbook_of(std::string_view alert);

}  // namespace hearth::health
