#pragma once
// The servers' health checks, with the Prometheus alert and runbook of each. A test compares them
// with deploy/monitoring/alerts.yml. Only Prometheus decides whether an alert fires.

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace hearth::health {

/// Check identifies a health check of a server or cluster. Causes are listed before their symptoms.
enum class Check : std::uint8_t {
  region,
  node_list,
  disk,
  syncs,
  clock,
  service,
  drained,
  restarts,
  up,
  overload,
  capacity,
  sessions,
  late,
  line,
  withdrawn,
  quorum,
  super_peers,
  serving,
  homes,
  replicas,
  directory,
  events,
  export_failed,
  export_old,
  requests,
  other,  ///< Any other check, such as `conntrack`: no alert of its own, and no simulated fault.
};

struct CheckInfo {
  Check check = Check::other;
  std::string_view name;   ///< The health check's name in JSON and metrics. Two share "export".
  std::string_view alert;  ///< The Prometheus alert's name. Empty if the check has none.
  /// The Prometheus metric that triggers `alert`. Empty if it is the check's own pass/fail gauge.
  std::string_view metric = {};
};

/// Returns the name, alert and metric of every check, in the order of the enum `Check`.
[[nodiscard]] std::span<const CheckInfo> known_checks();
[[nodiscard]] const CheckInfo& info_of(Check check);
/// Returns the first health check that is called `name` in JSON and metrics, or `Check::other`.
[[nodiscard]] Check check_named(std::string_view name);

/// The alert's section of docs/operating/alerts.md as one line, without links or emphasis, or "".
[[nodiscard]] std::string runbook_of(std::string_view alert);

}  // namespace hearth::health
