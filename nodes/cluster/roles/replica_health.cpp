#include "nodes/cluster/roles/replica_health.hpp"

#include "actors/health/cluster_findings.hpp"
#include "actors/health/metric_names.hpp"
#include "actors/raft/raft_options.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <algorithm>
#include <utility>

namespace hearth::cli {
namespace {

/// A busy group always has entries on their way, so this is the test that a new voter must pass.
bool is_in_step(const replication::MemberHealth& member,
                const replication::ReplicaDescribed& leader) {
  const auto lag = member.lag.value_or(leader.last_index);
  return member.lives &&
         lag < std::min(leader.last_index, replication::RaftOptions().promotion_lag_max);
}

}  // namespace

ReplicaHealth::ReplicaHealth(std::uint32_t groups, Post post, Emit emit, bool has_accounts)
    : groups_(groups),
      post_(std::move(post)),
      emit_(std::move(emit)),
      is_catching_up_(has_accounts) {}

void ReplicaHealth::poll(Instant now) {
  const std::lock_guard lock(mutex_);
  first_poll_ = first_poll_.value_or(now);
  awaits_leaders_ = now - *first_poll_ < leader_timeout;
  if (!is_surveying_ && now >= round_due_) {
    is_surveying_ = true;
    round_due_ = now + round_period;
    post_({request_id, {replication::SurveyGroup{GroupId{0}}}});
  }
}

void ReplicaHealth::add(const replication::ClusterSurvey& survey) {
  constexpr std::size_t findings_max = 16;
  const auto group = replication::health_of(survey);
  current_.with_quorum += group.has_quorum() ? 1U : 0U;
  current_.may_fail =
      current_.surveyed == 0 ? group.may_fail() : std::min(current_.may_fail, group.may_fail());
  bool is_judged = group.leader != nullptr;
  for (const auto& member : group.each) {
    current_.lag = std::max(current_.lag, member.lag.value_or(0));
    const auto& [node, region, replica] = *member.report;
    current_.voting += node == survey.self && replica && !replica->is_copy ? 1U : 0U;
    if (node == survey.self && member.member && member.member->votes) {
      is_judged = is_judged && member.lag;
      current_.behind += is_judged && !is_in_step(member, *group.leader->replica) ? 1U : 0U;
    }
  }
  current_.judged += is_judged ? 1U : 0U;
  if (current_.findings.size() < findings_max) {
    current_.findings.insert(group.findings.begin(), group.findings.end());
    current_.findings.insert(group.wrong_clocks.begin(), group.wrong_clocks.end());
  }
  if (group.leader != nullptr) {
    const auto& leader = group.leader->node;
    const auto before = std::exchange(leaders_[current_.surveyed], leader);
    current_.new_leaders += !before.is_zero() && before != leader ? 1U : 0U;
    current_.led_here += leader == survey.self ? 1U : 0U;
    const bool is_lost = std::any_of(group.each.begin(), group.each.end(), [&](const auto& each) {
      return each.report->node == before && !each.lives;
    });
    current_.taken_over += leader == survey.self && before != leader && is_lost ? 1U : 0U;
  }
}

void ReplicaHealth::take(const replication::OperatorAnswer& answer) {
  const std::lock_guard lock(mutex_);
  if (const auto* survey = std::get_if<replication::ClusterSurvey>(&answer.what)) {
    add(*survey);
  }
  if (++current_.surveyed < groups_) {
    post_({request_id, {replication::SurveyGroup{GroupId{current_.surveyed}}}});
    return;
  }
  finished_ = std::exchange(current_, Round());
  is_surveying_ = false;
  had_quorum_ = had_quorum_ || finished_.with_quorum == groups_;
  is_catching_up_ =
      is_catching_up_ && (finished_.behind > 0 || (finished_.judged < groups_ && awaits_leaders_));
  leader_changes_ += finished_.new_leaders;
  if (emit_ && finished_.taken_over > 0) {
    emit_({"failover", {{"kind", "leader"}, {"count", std::int64_t{finished_.taken_over}}}});
  }
  if (finished_.new_leaders > 0) {
    logs::info("raft.leader_changed", "groups have a new leader; `hearth cluster status` names it",
               {{"groups", std::to_string(finished_.new_leaders)},
                {"led_here", std::to_string(finished_.led_here)}});
  }
}

bool ReplicaHealth::votes_everywhere() const {
  const std::lock_guard lock(mutex_);
  return finished_.voting == groups_;
}

HealthChecks ReplicaHealth::checks() const {
  const std::lock_guard lock(mutex_);
  HealthCheck caught_up{"caught_up", {}, true};
  if (is_catching_up_) {
    caught_up.problems.emplace_back(
        "this directory has not caught up since its start: do not stop another one yet");
  }
  if (finished_.surveyed == 0) {
    return {caught_up};
  }
  auto quorum = health::quorum_check(groups_, finished_.with_quorum);
  quorum.gates_readiness = had_quorum_;
  return {quorum, caught_up, {"replicas", {finished_.findings.begin(), finished_.findings.end()}}};
}

void ReplicaHealth::publish(Metrics& metrics) const {
  const std::lock_guard lock(mutex_);
  publish_gauge(metrics, health::metric::groups, "Raft groups of the cluster.", groups_);
  publish_gauge(metrics, health::metric::groups_with_quorum, "Groups with a leader and a majority.",
                finished_.with_quorum);
  publish_gauge(metrics, "hearth_raft_groups_led", "Groups that this directory leads.",
                finished_.led_here);
  publish_gauge(metrics, "hearth_raft_failure_tolerance",
                "Voters that may still fail in the weakest group.", finished_.may_fail);
  publish_gauge(metrics, "hearth_raft_lag_entries",
                "Log entries that the slowest member is behind.", finished_.lag);
  metrics.describe("hearth_raft_leader_changes_total", "Changes of leader seen between surveys.");
  metrics.set_counter("hearth_raft_leader_changes_total", {}, static_cast<double>(leader_changes_));
}

}  // namespace hearth::cli
