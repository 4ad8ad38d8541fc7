// The users and waits that simulated runs report, for outages whose length is known.

#include "sim/drill/control.hpp"
#include "sim/drill/parser.hpp"
#include "sim/drill/writer.hpp"
#include "sim/run/drill_run.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace hearth::sim {
namespace {

using namespace std::chrono_literals;

/// Three regions with a home each. `rest` begins inside [topology].
drill::Drill drill_of_users(const std::string& rest) {
  const auto parsed = drill::parse_drill(R"(drill = "users"
says = "Somebody waits."
tolerance = "within"
[verify]
converge_within = "32s"
[topology]
regions = ["us", "eu", "ap"]
homes = 3
)" + rest,
                                         "users.toml");
  EXPECT_THAT(parsed.problems, testing::IsEmpty());
  return parsed.drill;
}

drill::Users users_in(const drill::Drill& drill) {
  const auto outcome = run_drill(drill, 1).outcome;
  EXPECT_THAT(drill::failures_of(drill, outcome), testing::IsEmpty());
  return outcome.users.value_or(drill::Users{});
}

constexpr const char* phones_lose_a_region = R"(
[workload]
browsers_per_s = 4
[[method]]
at = "5s"
fault = "region.kill"
region = "us"
for = "20s"
)";

TEST(SimulatedUsers, PassASilentAddressUnlessTheyWereConnectedToIt) {
  const auto users = users_in(drill_of_users(std::string("dns = 'plain'") + phones_lose_a_region));
  EXPECT_GT(users.total, 150U);
  // A third of the phones try the silent address first.
  EXPECT_THAT(users.affected, testing::AllOf(testing::Ge(1U), testing::Le(users.total / 10)));
  EXPECT_GT(users.longest_wait, 3s);
  EXPECT_LT(users.longest_wait, 7s);
}

TEST(SimulatedUsers, WaitUntilGeographicDnsDropsTheRegion) {
  EXPECT_GT(users_in(drill_of_users(phones_lose_a_region)).longest_wait, 5s);
}

/// The only player needs 2 Mbit/s, and so has a start buffer of 250 kB.
drill::Users users_on_a_line_of(const std::string& rate_mbit) {
  return users_in(drill_of_users(R"(clients = 1
[workload]
streams = { count = 1, rate_mbit = 2 }
[[method]]
at = "0s"
fault = "link.bandwidth"
from = "home"
for = "10s"
rate_mbit = )" + rate_mbit));
}

TEST(SimulatedUsers, WaitForTheStartBufferToFill) {
  const auto users = users_on_a_line_of("2.5");
  EXPECT_EQ(users.longest.value_or(drill::NamedWait{}).kind, drill::Wait::Kind::opening);
  EXPECT_GT(users.longest_wait, 800ms);
  EXPECT_EQ(users.affected, 0U);
}

TEST(SimulatedUsers, AreNamedWhenTheyStartLateAndThenRunShort) {
  const auto moments = users_on_a_line_of("1").bad_moments;
  ASSERT_GE(moments.size(), 2U);
  EXPECT_EQ(moments[0].last.kind, drill::Wait::Kind::opening);
  EXPECT_EQ(moments[1].last.kind, drill::Wait::Kind::gap);
  EXPECT_EQ(moments[1].last.user, "client/1");
}

TEST(SimulatedUsers, AreNoUsefulWorkForAnEdgeWhileTheirHomesAreDown) {
  const auto drill = drill_of_users(R"([workload]
browsers_per_s = 12
[[method]]
at = "5s"
fault = "process.kill"
nodes = ["home/1", "home/2", "home/3"]
for = "10s"
)");
  const auto edges = run_drill(drill, 1).outcome.work.at(2);
  ASSERT_EQ(edges.role, drill::Role::edge);
  EXPECT_GT(edges.samples.at(3).useful, 0U);
  EXPECT_GT(edges.samples.at(10).offered, 0U);
  EXPECT_EQ(edges.samples.at(10).useful, 0U);
}

/// About 25 phones are in their handshake with an edge that dies, because their homes stand still.
TEST(SimulatedUsers, RepeatAHandshakeThatBreaks) {
  const auto users = users_in(drill_of_users(R"(edges_per_region = 2
[workload]
browsers_per_s = 100
[[method]]
at = "5s"
fault = "process.pause"
nodes = ["home/1", "home/2", "home/3"]
for = "600ms"
[[method]]
at = "5500ms"
fault = "process.kill"
nodes = ["us/edge/1", "eu/edge/1", "ap/edge/1"]
for = "2s"
)"));
  EXPECT_LT(users.affected, 18U);
}

TEST(SimulatedUsers, WaitForAHomeThatIsDownAndNotForTheirNextTurn) {
  const auto users = users_in(drill_of_users(R"(clients = 30
[workload]
browse_per_s = 1.5
[[method]]
at = "5s"
fault = "process.kill"
nodes = ["home/1"]
for = "20s"
)"));
  EXPECT_EQ(users.total, 30U);
  EXPECT_THAT(users.affected, testing::AllOf(testing::Ge(1U), testing::Le(10U)));
  EXPECT_EQ(users.unserved, 0U);
  EXPECT_GT(users.longest_wait, 10s);
  EXPECT_LT(users.longest_wait, 26s);
  const auto longest = users.longest.value_or(drill::NamedWait{});
  EXPECT_THAT(longest.user, testing::StartsWith("client/"));
  EXPECT_EQ(longest.home, "home/1");
  EXPECT_THAT(longest.since, testing::AllOf(testing::Ge(5s), testing::Lt(25s)));
}

TEST(SimulatedUsers, KeepTheirKeysInAFileAndItsControl) {
  const auto drill = drill_of_users(std::string("dns = 'plain'") + phones_lose_a_region + R"(
[objectives]
longest_wait = "7s"
[control]
says = "DNS is geographic."
fails = "longest_wait"
[control.topology]
dns = "geographic"
)");
  EXPECT_EQ(drill.objectives.longest_wait, 7s);
  EXPECT_EQ(drill::control_of(drill).topology.dns, drill::Dns::geographic);
  EXPECT_EQ(drill::parse_drill(drill::to_toml(drill), "again.toml").drill, drill);
}

}  // namespace
}  // namespace hearth::sim
