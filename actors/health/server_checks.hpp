#pragma once
// The health checks of docs/operating/metrics.md, computed without I/O from what a process knows.

#include "actors/edge/edge_engine_machine.hpp"
#include "actors/edge/edge_machine.hpp"
#include "actors/events/spool_machine.hpp"
#include "actors/health/trends.hpp"
#include "actors/link/link_output.hpp"
#include "actors/relay/relay_ports.hpp"
#include "actors/runtime/log_door.hpp"
#include "messages/base/health_check.hpp"
#include "messages/seal/node_list.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace hearth::health {

/// A server warns, and an edge reports itself crowded, when it uses this fraction of a limit.
inline constexpr double crowded_share = 0.8;
inline constexpr std::string_view permit_remedy =
    "sign a new one with `hearth cluster edges --keep-edge` or `hearth cluster permit-edge`";

struct LinkFacts {
  Role role = Role::none;
  const seal::NodeList& list;
  const std::map<NodeId, Role>& servers;  ///< The connected servers.
  WallTime now;
  Millis clock_ahead{0};
  bool is_struck = false;
  bool needs_no_directory = false;
  std::map<NodeId, link::OutdatedServer> outdated = {};
};

/// Checks that the node list is unexpired and has not dropped this node, that the servers which
/// this role needs are connected and recent enough, and, on a super-peer, that the clock is right.
[[nodiscard]] HealthChecks link_checks(const LinkFacts& facts);
/// Names a server or edge that the link has rejected for its release, and says who must act.
[[nodiscard]] std::string outdated_problem(const link::OutdatedServer& server,
                                           const seal::NodeList& list);
[[nodiscard]] std::string clock_problem(Millis ahead);

/// LoadChecks holds the load checks of a directory or super-peer since its process started. They
/// never affect readiness, because taking the server away would burden the other servers. Call
/// `look` about once a second.
class LoadChecks {
 public:
  struct Facts {
    const Durations& served;  ///< The durations of the users' requests that did not fail.
    std::uint64_t failed = 0;
    const Durations& syncs;
    Instant overloaded_until;
    std::size_t sessions = 0;
    std::size_t sessions_max = 0;
    std::size_t homes_online = 0;  ///< Homes connected to any super-peer. 0 except at a directory.
    bool does_sync_hang = false;   ///< A write to the log is stuck; see `has_hanging_sync`.
  };

  explicit LoadChecks(Role role) : role_(role) {}

  void look(const Facts& facts, Instant now);
  [[nodiscard]] HealthChecks checks() const;
  [[nodiscard]] double session_load() const { return session_load_; }

 private:
  Role role_;
  double session_load_ = 0;
  bool is_overloaded_ = false;
  bool has_sync_hung_ = false;
  Instant hang_shown_until_ = Instant::min();
  DelayTrend syncs_ = DelayTrend::of_syncs();
  DelayTrend requests_ = DelayTrend::of_requests();
  HomeTrend homes_;
};

/// Whether the log's disk seems stuck: a write has waited over 3 s, or 8 MiB are pending. The
/// latency histogram cannot show this, because it counts only finished writes.
[[nodiscard]] bool has_hanging_sync(const LogDoor& log, Instant now);

[[nodiscard]] std::string overload_remedy(std::string_view role);

/// A super-peer's utilisation: the largest used fraction of its limits on homes and streams.
[[nodiscard]] double relay_load(const relay::RelayCounts& counts, const relay::RelayLimits& limits);
[[nodiscard]] HealthChecks relay_checks(const relay::RelayCounts& counts, double load);

struct EdgeFacts {
  edge::EdgeStatus status = {};
  double load = 0;           ///< The used fraction of the connection limit.
  std::uint64_t failed = 0;  ///< Browsers that were refused through the service's fault.
  Instant overloaded_until = Instant::min();
  DelayTrend requests = DelayTrend::of_requests();

  /// Whether the edge's reported trouble is that servers answer late. It still connects browsers.
  [[nodiscard]] bool is_late() const { return status.trouble == edge::Trouble::late; }

  void on_refused(edge::Refusal why, Instant now);
  /// Samples the routing times and failures for the `requests` check. Call it about once a second.
  void look(const Durations& routed, Instant now) { requests.look(routed, failed, now); }
};

[[nodiscard]] HealthChecks edge_checks(const EdgeFacts& facts, Instant now);
/// Returns a cause and a remedy, worded to follow an edge's name. Empty if no trouble is known.
[[nodiscard]] std::string_view trouble_text(edge::Trouble trouble);

[[nodiscard]] HealthCheck events_check(const events::SpoolStatus& status);
[[nodiscard]] std::string full_disk_problem(std::string_view folder, std::uint64_t free_bytes);

}  // namespace hearth::health
