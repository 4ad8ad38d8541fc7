#include "actors/health/alerts.hpp"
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

Millis wait_of(const std::string& rule) {
  std::smatch wait;
  if (!std::regex_search(rule, wait, std::regex(R"(\n +for: (\d+)([sm])\n)"))) {
    return {};
  }
  return std::stoi(wait.str(1)) * (wait.str(2) == "s" ? Millis(1s) : Millis(1min));
}

bool is_left_to_another_alert(std::string_view check) {
  const auto rule = rule_of("HearthCheckFailing");
  std::smatch others;
  EXPECT_TRUE(std::regex_search(rule, others, std::regex("check!~\"([^\"]+)\"")));
  return std::regex_match(std::string(check), std::regex(others.str(1)));
}

TEST(Alerts, AreThoseOfThePrometheusRules) {
  for (const auto& alert : alerts()) {
    SCOPED_TRACE(alert.check);
    if (alert.name.empty()) {
      continue;
    }
    const auto rule = rule_of(alert.name);
    EXPECT_EQ(wait_of(rule), alert.after);
    if (!alert.metric.empty()) {
      EXPECT_THAT(rule, HasSubstr(alert.metric));
    } else if (alert.name == "HearthCheckFailing") {
      EXPECT_FALSE(is_left_to_another_alert(alert.check));
    } else {
      EXPECT_THAT(rule, HasSubstr(fmt::format("check=\"{}\"", alert.check)));
    }
  }
}

TEST(Alerts, FollowEachDocumentedCheckAsTheRulesDo) {
  const auto page = file_text("docs/operating/metrics.md");
  const auto table = page.substr(0, page.find("## Metrics"));
  const std::regex row(R"(\n\| \**`(\w+)`)");
  std::size_t checks = 0;
  for (std::sregex_iterator at(table.begin(), table.end(), row), end; at != end; ++at, ++checks) {
    EXPECT_EQ(alert_of(at->str(1)).name != "HearthCheckFailing",
              is_left_to_another_alert(at->str(1)))
        << at->str(1);
  }
  EXPECT_GT(checks, 20U);
}

TEST(Alerts, HaveRunbooksWithoutMarkup) {
  for (const auto& alert : alerts()) {
    EXPECT_EQ(runbook_of(alert.name).empty(), alert.name.empty()) << alert.name;
    EXPECT_THAT(runbook_of(alert.name), Not(::testing::ContainsRegex(R"(\[|\]|\*|#|\.md)")));
  }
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
