#include "actors/health/alerts.hpp"
#include "actors/health/cluster_findings.hpp"
#include "actors/health/server_checks.hpp"
#include "actors/health/trends.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <chrono>
#include <fmt/format.h>
#include <fstream>
#include <iterator>
#include <regex>
#include <string>

namespace hearth::health {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::Not;

std::string file_text(const std::string& path) {
  std::ifstream stream(HEARTH_SOURCE_DIR "/" + path);
  return {std::istreambuf_iterator<char>(stream), {}};
}

/// From the alert's name to its labels: its expression and its `for`.
std::string rule_of(std::string_view alert) {
  const auto rules = file_text("deploy/monitoring/alerts.yml");
  const auto begin = rules.find(fmt::format("- alert: {}\n", alert));
  return begin == std::string::npos ? ""
                                    : rules.substr(begin, rules.find("labels:", begin) - begin);
}

bool is_left_to_another_alert(std::string_view check) {
  const auto rule = rule_of("HearthCheckFailing");
  std::smatch others;
  EXPECT_TRUE(std::regex_search(rule, others, std::regex("check!~\"([^\"]+)\"")));
  return std::regex_match(std::string(check), std::regex(others.str(1)));
}

TEST(Alerts, AreThoseOfThePrometheusRules) {
  for (const auto& info : known_checks()) {
    SCOPED_TRACE(info.name);
    if (info.alert.empty()) {
      continue;
    }
    const auto rule = rule_of(info.alert);
    if (!info.metric.empty()) {
      EXPECT_THAT(rule, HasSubstr(info.metric));
    } else if (info.alert == "HearthCheckFailing") {
      EXPECT_FALSE(is_left_to_another_alert(info.name));
    } else {
      EXPECT_THAT(rule, HasSubstr(fmt::format("check=\"{}\"", info.name)));
    }
  }
}

TEST(Alerts, FollowEachDocumentedCheckAsTheRulesDo) {
  const auto page = file_text("docs/operating/metrics.md");
  const auto table = page.substr(0, page.find("## Metrics"));
  const std::regex row(R"(\n\| \**`(\w+)`)");
  std::size_t checks = 0;
  for (std::sregex_iterator at(table.begin(), table.end(), row), end; at != end; ++at, ++checks) {
    EXPECT_EQ(info_of(check_named(at->str(1))).alert != "HearthCheckFailing",
              is_left_to_another_alert(at->str(1)))
        << at->str(1);
  }
  EXPECT_GT(checks, 20U);
}

TEST(Alerts, HaveRunbooksWithoutMarkup) {
  for (const auto& info : known_checks()) {
    EXPECT_EQ(runbook_of(info.alert).empty(), info.alert.empty()) << info.name;
    EXPECT_THAT(runbook_of(info.alert), Not(::testing::ContainsRegex(R"(\[|\]|\*|#|\.md)")));
  }
}

TEST(EdgeFacts, CountARefusalAsAFailureUnlessASuperPeerIsOpen) {
  EdgeFacts facts;
  facts.on_refused(edge::Refusal::home_unreachable, {});
  EXPECT_EQ(facts.failed, 1U) << "it has reached no server since its start";
  facts.status.regions["eu"].super_peers_draining = 1;
  facts.on_refused(edge::Refusal::home_unreachable, {});
  EXPECT_EQ(facts.failed, 2U);
  facts.status.regions["us"].super_peers_open = 1;
  facts.on_refused(edge::Refusal::home_unreachable, {});
  EXPECT_EQ(facts.failed, 2U) << "the home is off, or a stranger has made its name up";
}

TEST(DrainFindings, AreWarningsUntilEverySuperPeerIsDrained) {
  NodeId second;
  second.bytes.front() = 1;
  const auto some = drain_findings({{NodeId{}, true}, {second, false}}, {});
  EXPECT_THAT(some.problems, ::testing::IsEmpty());
  EXPECT_THAT(some.warnings, ::testing::ElementsAre(HasSubstr("(00000000) is drained")));
  const auto all = drain_findings({{NodeId{}, true}, {second, true}}, {});
  EXPECT_EQ(all.problems.size(), 2U);
  EXPECT_THAT(all.warnings, ::testing::IsEmpty());
}

TEST(DelayTrend, FailsWhileManyRequestsGoBadlyAndNotForAFew) {
  Durations served;
  auto trend = DelayTrend::of_requests();
  Instant now{};
  std::uint64_t failed = 0;
  const auto fails_after = [&](int good, int late, Millis time = 1s) {
    for (int i = 0; i < good + late; ++i) {
      served.add(i < good ? 1500ms : 1501ms);
    }
    trend.look(served, failed, now += time);
    return !trend.check().problems.empty();
  };
  EXPECT_FALSE(fails_after(0, 100)) << "what came before the first look is not judged";
  EXPECT_FALSE(fails_after(0, 4));
  EXPECT_TRUE(fails_after(0, 1));
  EXPECT_FALSE(fails_after(95, 0));
  failed = 1;
  EXPECT_TRUE(fails_after(0, 0));
  EXPECT_FALSE(fails_after(0, 0, 16s));
}

TEST(HomeTrend, FailsForASuddenLossUntilHalfAreBack) {
  HomeTrend trend;
  Instant now{};
  const auto fails_with = [&](std::size_t homes, Millis after = 1s) {
    trend.look(homes, now += after);
    return !trend.check().problems.empty();
  };
  EXPECT_FALSE(fails_with(100));
  EXPECT_FALSE(fails_with(50));
  EXPECT_TRUE(fails_with(49));
  EXPECT_TRUE(fails_with(10, 59min));
  EXPECT_FALSE(fails_with(60));
  EXPECT_FALSE(fails_with(60, 2min));
  EXPECT_TRUE(fails_with(0));
  EXPECT_FALSE(fails_with(0, 61min));
}

TEST(HomeTrend, PassesWhileHomesAreSwitchedOffForTheNight) {
  for (const std::size_t all : {3U, 40U, 10'000U}) {
    HomeTrend trend;
    constexpr std::size_t seconds = 3600;
    for (std::size_t second = 0; second <= seconds; ++second) {
      const auto left = all == 3 && second > 0 ? 0 : all - (all * 9 * second / seconds / 10);
      trend.look(left, Instant{} + std::chrono::seconds(second));
      ASSERT_THAT(trend.check().problems, ::testing::IsEmpty()) << all << " " << second;
    }
  }
}

}  // namespace
}  // namespace hearth::health
