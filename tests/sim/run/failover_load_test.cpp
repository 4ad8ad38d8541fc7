// A failure does not multiply load, and a scaled drill shows that as a finer one does.

#include "sim/drill/parser.hpp"
#include "sim/drill/warnings.hpp"
#include "sim/run/drill_run.hpp"
#include "tests/support/suite.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <fmt/format.h>
#include <string>

namespace hearth::sim::failover_load_test {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;

constexpr Millis region_returns = 55s;

/// Each of six super-peers has the 45,000 homes of the capacity plan.
drill::Drill loss_at_scale(int scale) {
  const int homes = 135'000 / scale;
  const auto parsed = drill::parse_drill(fmt::format(R"(
drill = "loss"
says = "A region dies under a ninth of the capacity plan."
tolerance = "within"
[topology]
regions = ["us", "eu", "ap"]
super_peers_per_region = 2
homes = {}
clients = {}
[workload]
browse_per_s = 1
[[method]]
at = "5s"
fault = "region.kill"
region = "us"
for = "50s"
[objectives]
served_badly = "30s"
[verify]
converge_within = "20s"
[sim]
duration = "80s"
scale = {}
dormant_homes = {}
)",
                                                     homes, homes / 8, scale, homes - homes / 8),
                                         "loss.toml");
  EXPECT_THAT(parsed.problems, testing::IsEmpty());
  return parsed.drill;
}

class FailoverLoad : public ::testing::TestWithParam<int> {};

TEST_P(FailoverLoad, HomesTakeOnlyWhatTheyNeedAndReturnGently) {
  const auto drill = loss_at_scale(GetParam());
  for (int seed = 1; seed <= suite::sweep(1, 5); ++seed) {
    SCOPED_TRACE(seed);
    const auto run = run_drill(drill, static_cast<std::uint64_t>(seed)).outcome;
    EXPECT_THAT(drill::failures_of(drill, run), testing::IsEmpty());
    EXPECT_LE(run.servers.value().homes, 80'000U);
    EXPECT_LE(run.servers.value().standby_restored_after.value(), 45s);
    for (const auto& finding : run.findings.value()) {
      const bool has_returned = finding.begin >= region_returns;
      EXPECT_FALSE(has_returned && finding.text.find("is overloaded") != std::string::npos)
          << finding.text;
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Scales, FailoverLoad, ::testing::Values(150, 300),
                         ::testing::PrintToStringParamName());

TEST(CoarseScale, IsNamedWithItsCauseAndAFinerOne) {
  EXPECT_EQ(drill::why_scale_is_coarse(loss_at_scale(300)), "");
  EXPECT_THAT(drill::warnings_of(loss_at_scale(500)), testing::Contains(HasSubstr("at most 300")));

  auto many_servers = loss_at_scale(300);
  many_servers.topology.super_peers_per_region = 18;
  EXPECT_THAT(drill::why_scale_is_coarse(many_servers), HasSubstr("only 17 simulated homes"));

  auto few_phones = loss_at_scale(300);
  few_phones.workload.browsers_per_s = 0.5;
  EXPECT_THAT(drill::why_scale_is_coarse(few_phones), HasSubstr("phone"));
  few_phones.sim.scale = 1;
  EXPECT_EQ(drill::why_scale_is_coarse(few_phones), "");
}

}  // namespace
}  // namespace hearth::sim::failover_load_test
