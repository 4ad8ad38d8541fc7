#pragma once
// Metric names that critical alerts read, shared by the servers and by tests of the alert rules.

namespace hearth::health::metric {

inline constexpr const char* build_info = "hearth_build_info";
inline constexpr const char* check_ok = "hearth_health_check_ok";
inline constexpr const char* request_durations = "hearth_request_duration_seconds";
inline constexpr const char* request_failures = "hearth_request_failures_total";
inline constexpr const char* servers_connected = "hearth_servers_connected";
inline constexpr const char* groups = "hearth_raft_groups";
inline constexpr const char* groups_with_quorum = "hearth_raft_groups_with_quorum";
inline constexpr const char* draining = "hearth_relay_draining";
inline constexpr const char* relay_homes = "hearth_relay_homes";
inline constexpr const char* link_rejected = "hearth_link_rejected_total";
inline constexpr const char* edge_late = "hearth_edge_late";
inline constexpr const char* events_refused = "hearth_events_refused_total";

}  // namespace hearth::health::metric
