#include "actors/health/alerts.hpp"
#include "actors/health/cluster_findings.hpp"
#include "actors/health/server_checks.hpp"
#include "actors/health/trends.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <fstream>
#include <iterator>
#include <regex>
#include <string>
#include <vector>

namespace hearth::health {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::Not;

std::string file_text(const std::string& path) {
  std::ifstream stream(HEARTH_SOURCE_DIR "/" + path);
  return {std::istreambuf_iterator<char>(stream), {}};
}

/// The rule that begins with `head`, followed by the recording rules that it reads.
std::string rule_after(const std::string& rules, const std::string& head) {
  const auto begin = rules.find(head);
  if (begin == std::string::npos) {
    return {};
  }
  const auto end = std::min(rules.find("labels:", begin), rules.find("\n\n", begin));
  const auto own = rules.substr(begin, end - begin);
  auto all = own;
  const std::regex recorded(R"([a-z]+:hearth_[\w:]+)");
  for (std::sregex_iterator at(own.begin(), own.end(), recorded), last; at != last; ++at) {
    if (const auto other = fmt::format("- record: {}\n", at->str()); other != head) {
      all += rule_after(rules, other);
    }
  }
  return all;
}

std::string rule_of(std::string_view alert) {
  return rule_after(file_text("deploy/monitoring/alerts.yml"), fmt::format("- alert: {}\n", alert));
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

TEST(EdgeFacts, CountNoMadeUpNameAgainstAnEdgeThatIsOnlyLate) {
  EdgeFacts facts;
  facts.status.regions["eu"].super_peers_open = 1;
  facts.status.trouble = edge::Trouble::late;
  facts.on_refused(edge::Refusal::home_unreachable, {});
  EXPECT_EQ(facts.failed, 0U);
  facts.status.trouble = edge::Trouble::no_directory;
  facts.on_refused(edge::Refusal::home_unreachable, {});
  EXPECT_EQ(facts.failed, 1U);
}

TEST(RestartCheck, FailsThroughoutACrashLoopAndPassesSoonAfterIt) {
  const auto fails = [](const std::vector<Millis>& ages) {
    return !restart_check(ages).problems.empty();
  };
  for (Millis period = 1s; period <= 120s; period += 1s) {
    const auto loop = [period](Millis age) {
      return std::vector{age + 3 * period, age + 2 * period, age + period, age};
    };
    EXPECT_TRUE(fails(loop(0s)) && fails(loop(period))) << period.count();
    EXPECT_FALSE(fails(loop(period + 10s))) << period.count();
  }
  EXPECT_FALSE(fails({20s, 10s, 0s})) << "two crashes";
  EXPECT_FALSE(fails({1h, 20s, 10s, 0s})) << "the first ended a long run";
  EXPECT_FALSE(fails({-3570s, -3580s, -3590s, -3600s})) << "the clock was set back since";
}

TEST(LoadChecks, NameTheDiskWhileASyncHangsAndBetweenTwoOfThem) {
  LogDoor log;
  LoadChecks load(Role::super_peer);
  const auto fails_at = [&](Instant now) {
    load.look({log.commits, 0, log.commits, {}, 0, 1, 0, has_hanging_sync(log, now)}, now);
    const auto checks = load.checks();
    return !std::ranges::find(checks, "syncs", &HealthCheck::name)->problems.empty();
  };
  const auto begin = Instant{} + 1h;
  log.set(100, begin);
  EXPECT_FALSE(fails_at(begin + 2s));
  EXPECT_TRUE(fails_at(begin + 4s));
  log.set(0, {});
  EXPECT_TRUE(fails_at(begin + 10s));
  EXPECT_FALSE(fails_at(begin + 20s));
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
