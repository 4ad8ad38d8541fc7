// An account's own limit of bandwidth holds, and is no evidence against a super-peer.

#include "sim/drill/parser.hpp"
#include "sim/random.hpp"
#include "sim/run/drill_run.hpp"
#include "tests/support/suite.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <fmt/format.h>

namespace hearth::sim::throttled_accounts_test {
namespace {

using testing::Contains;
using testing::Not;

constexpr const char* leaves = "client: a stream leaves a slow super-peer";
constexpr const char* ejected = "relay: a slow super-peer is ejected";

/// Each account has more streams than its limit carries.
drill::Drill drawn_drill(std::uint64_t seed) {
  Random random(seed);
  const auto accounts = 2 + random.below(3);
  const auto limit_mbit = 10 + random.below(10);
  const auto parsed =
      drill::parse_drill(fmt::format(R"(
drill = "throttled"
says = "Accounts want more than their limit."
tolerance = "beyond"
[topology]
regions = ["us"]
directories_per_region = 1
super_peers_per_region = 2
homes = {0}
clients = {0}
[workload]
streams = {{ count = {1}, rate_mbit = {2} }}
[[method]]
at = "2s"
fault = "all.heal"
[verify]
converge_within = "2s"
[sim]
duration = "12s"
account_mbit = {3}
)",
                                     accounts, 3 * accounts, limit_mbit / 2, limit_mbit),
                         "throttled.toml");
  EXPECT_THAT(parsed.problems, testing::IsEmpty());
  return parsed.drill;
}

TEST(ThrottledAccounts, EjectNoHealthySuperPeer) {
  for (std::uint64_t seed = 1; seed <= suite::sweep(3U, 40U); ++seed) {
    SCOPED_TRACE(seed);
    const auto run = run_drill(drawn_drill(seed), seed).outcome;
    EXPECT_THAT(run.covered, Contains(leaves));
    EXPECT_THAT(run.covered, Not(Contains(ejected)));
  }
}

}  // namespace
}  // namespace hearth::sim::throttled_accounts_test
