#pragma once

#include "actors/replication/operator_desk.hpp"
#include "nodes/common/health/health_monitor.hpp"

#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>

namespace hearth::cli {

/// ReplicaHealth surveys all Raft groups in rounds, as `hearth cluster status` does, and reports
/// their quorum, leaders and lag.
///
/// A missing quorum fails readiness only after the process has seen one. Otherwise a script that
/// starts the directories one after the other would wait for the first forever.
///
/// A directory that restarts with accounts is unready until it has caught up in every group, so
/// that a rolling upgrade does not stop the next one early. A group without a leader is waited for
/// only for `leader_timeout`, so that a cluster without a quorum can start and be repaired.
class ReplicaHealth final : public HealthSource {
 public:
  /// Replies with this id go to `take`. The operator's socket counts its own up from 1.
  static constexpr std::uint64_t request_id = std::numeric_limits<std::uint64_t>::max();
  static constexpr Millis round_period{2000};
  /// Long enough for the other directories to be reached through their load balancers.
  static constexpr Millis leader_timeout{30'000};

  /// Hands a request to the replicas, which answer later.
  using Post = std::function<void(replication::OperatorRequest)>;
  /// Gets a `failover` event when this directory has taken groups over from one that is lost.
  using Emit = std::function<void(TelemetryEvent)>;
  ReplicaHealth(std::uint32_t groups, Post post, Emit emit = {}, bool has_accounts = false);

  /// Takes the survey of one group, and asks for the next. Any thread.
  void take(const replication::OperatorAnswer& answer);

  /// Whether a whole round has found that no replica of this directory waits as a copy.
  [[nodiscard]] bool votes_everywhere() const;

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& metrics) const override;
  void poll(Instant now) override;

 private:
  struct Round {
    std::uint32_t surveyed = 0;
    std::uint32_t with_quorum = 0;
    std::uint32_t led_here = 0;
    std::uint32_t behind = 0;  ///< Groups in which this voter lacks what is committed.
    std::uint32_t judged = 0;  ///< Groups whose leader has told whether it does.
    std::uint32_t voting = 0;  ///< Groups in which this directory does not wait as a copy.
    std::uint32_t new_leaders = 0;
    std::uint32_t taken_over = 0;
    std::size_t may_fail = 0;  ///< Voters, in the weakest group.
    std::uint64_t lag = 0;     ///< Entries, of the member that is furthest behind.
    std::set<std::string> findings;
  };

  void add(const replication::ClusterSurvey& survey);

  std::uint32_t groups_;
  Post post_;
  Emit emit_;
  mutable std::mutex mutex_;
  Round current_;
  Round finished_;
  bool is_surveying_ = false;
  bool had_quorum_ = false;
  bool is_catching_up_;
  std::optional<Instant> first_poll_;
  bool awaits_leaders_ = true;
  Instant round_due_{};
  std::map<std::uint32_t, NodeId> leaders_;  ///< The last one seen, by group.
  std::uint64_t leader_changes_ = 0;
};

}  // namespace hearth::cli
