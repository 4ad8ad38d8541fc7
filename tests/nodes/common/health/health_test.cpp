// What a process reports of its health, and when it logs a change.

#include "actors/health/node_list_expiry.hpp"
#include "actors/home/reachability.hpp"
#include "nodes/cluster/roles/replica_health.hpp"
#include "nodes/common/health/health_monitor.hpp"
#include "tests/actors/replication/survey_samples.hpp"
#include "tests/support/home_bench.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <memory>
#include <string>

namespace hearth::cli {
namespace {

using namespace std::chrono_literals;
using replication::testing::SurveySample;
using replication::testing::voter;

class DirectoryHealthTest : public ::testing::Test {
 public:
  DirectoryHealthTest() {
    monitor.add(replicas);
    leaderless.kill(1);
    leaderless.kill(2);
  }

  /// Lets `time` pass after a round of surveys, and returns what would be logged.
  HealthChecks survey(const SurveySample& first, const SurveySample& second, Millis time = 2s) {
    replicas->take({first.survey()});
    replicas->take({second.survey()});
    return monitor.poll(now += time);
  }

  bool shows(const std::string& line) const {
    Metrics metrics;
    monitor.publish(metrics);
    return metrics.text().find("\n" + line + "\n") != std::string::npos;
  }

  SurveySample whole{3, {voter(1), voter(2), voter(3)}};
  SurveySample leaderless = whole;
  std::shared_ptr<ReplicaHealth> replicas =
      std::make_shared<ReplicaHealth>(2, [](const replication::OperatorRequest&) {});
  HealthMonitor monitor;
  Instant now{};
};

TEST_F(DirectoryHealthTest, LogsALastingFailureOnceAndThenItsEnd) {
  EXPECT_TRUE(survey(whole, leaderless).empty());
  EXPECT_TRUE(survey(whole, whole).empty()) << "an election is not worth a line";
  EXPECT_TRUE(survey(whole, leaderless).empty());
  EXPECT_TRUE(survey(whole, leaderless, 3s).at(0).problems.at(0).starts_with("1 of 2 groups"));
  EXPECT_TRUE(survey(whole, leaderless, 1h).empty());
  EXPECT_TRUE(survey(leaderless, leaderless).at(0).problems.at(0).starts_with("2 of 2 groups"));
  EXPECT_TRUE(survey(whole, whole).at(0).problems.empty());
}

TEST_F(DirectoryHealthTest, OnlyAQuorumThatWasLostFailsReadiness) {
  survey(leaderless, leaderless);
  EXPECT_FALSE(monitor.checks().at(0).gates_readiness);
  survey(whole, whole);
  survey(leaderless, whole);
  EXPECT_TRUE(monitor.checks().at(0).gates_readiness);
  EXPECT_TRUE(shows("hearth_health_check_ok{check=\"quorum\"} 0"));
  EXPECT_TRUE(shows("hearth_raft_groups_with_quorum 1"));
  EXPECT_TRUE(shows("hearth_raft_failure_tolerance 0"));
}

TEST_F(DirectoryHealthTest, MeasuresLagAndChangesOfLeader) {
  auto moved = whole;
  moved.replica(2).role = replication::RaftRole::leader;
  ++moved.replica(2).term;
  whole.follower(3).match = 58;
  survey(whole, whole);
  EXPECT_TRUE(shows("hearth_raft_lag_entries 42"));
  EXPECT_TRUE(shows("hearth_raft_failure_tolerance 1"));
  survey(whole, moved);
  EXPECT_TRUE(shows("hearth_raft_leader_changes_total 1"));
  EXPECT_TRUE(shows("hearth_raft_groups_led 1"));
}

TEST(NodeListExpiry, WarnsFromAWeekBeforeTheEnd) {
  seal::NodeList list;
  list.not_after = WallTime(std::chrono::days(30));
  const auto at = [&](Millis after) {
    return expiry_warning(list, list.not_after + after).value_or("");
  };
  EXPECT_EQ(at(-168h), "");
  EXPECT_TRUE(at(-167h).starts_with("the node list expires on 1970-01-31"));
  EXPECT_TRUE(at(1s).starts_with("the node list expired on 1970-01-31"));
}

class HomeReachability : public home_testing::HomeMachineTest {
 public:
  template <class Input>
  home::Reachability assess(const Input& input) {
    tracker.observe(input, bench.now);
    return tracker.assess(bench.machine(), effects, bench.now);
  }

  static PeerUp super_peer_up() {
    const auto& who = home_testing::super_peer;
    return {{who.id, Role::super_peer, who.keys, 2, false, test::noon, {}, testing::secret_of(9)}};
  }

  home::ReachabilityTracker tracker{home_testing::self.id};
};

TEST_F(HomeReachability, NeedsAnAttachmentAndADirectoryWithinTheGrace) {
  EXPECT_EQ(assess(TimerFired{}).obstacle, home::Obstacle::no_super_peer);
  EXPECT_EQ(assess(super_peer_up()).obstacle, home::Obstacle::not_registered);
  come_up();
  EXPECT_EQ(assess(TimerFired{}).obstacle, home::Obstacle::none);
  bench.now += 25h;
  EXPECT_EQ(assess(TimerFired{}).obstacle, home::Obstacle::grace_over);
}

TEST_F(HomeReachability, CountsTimeCorrectionsBeyondASecond) {
  assess(super_peer_up());
  EXPECT_EQ(assess(PeerTime{2, test::noon + 1s}).time_corrections, 0U);
  EXPECT_EQ(assess(PeerTime{2, test::noon + 601s}).last_correction, 600s);
  const auto back = assess(PeerTime{2, test::noon + 571s});
  EXPECT_EQ(back.last_correction, -30s);
  EXPECT_EQ(back.time_corrections, 2U);
}

}  // namespace
}  // namespace hearth::cli
