// When a certificate is ordered, what lego's failures mean, and what is remembered.

#include "nodes/common/acme/lego_failure.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/https/stored_state.hpp"

#include <gtest/gtest.h>

#include <random>

namespace hearth::https {
namespace {

using namespace std::chrono_literals;
using std::chrono::days;

constexpr WallTime noon{1'800'000'000'000ms};

/// How many attempts fall into `span` if each one fails.
int attempts_within(Millis span, FailureKind kind) {
  RetrySchedule schedule;
  int attempts = 0;
  for (auto now = noon; now < noon + span; now = schedule.retry_at) {
    ++attempts;
    schedule.fail(kind, now, 0);
  }
  return attempts;
}

TEST(RetrySchedule, StaysWithinFiveFailedValidationsAnHour) {
  EXPECT_EQ(attempts_within(1h, FailureKind::refused), 5);
  EXPECT_LE(attempts_within(24h, FailureKind::refused), 20);
  EXPECT_LE(attempts_within(days(30), FailureKind::refused), 140) << "four a day in the end";
  EXPECT_LE(attempts_within(24h, FailureKind::rate_limited), 8);
}

// With one of three servers down, six failures in a row happen to one home in 729.
TEST(RetrySchedule, AFewFailedValidationsPauseForNoHours) {
  RetrySchedule schedule;
  for (int failure = 0; failure < 6; ++failure) {
    schedule.fail(FailureKind::refused, noon, 0);
  }
  EXPECT_LE(schedule.retry_at, noon + 1h);
}

TEST(RetrySchedule, RetriesAnOutageSoonAndThenEveryHalfHour) {
  RetrySchedule schedule;
  schedule.fail(FailureKind::unreachable, noon, 0);
  EXPECT_EQ(schedule.retry_at, noon + 2s);
  for (int round = 0; round < 100; ++round) {
    schedule.fail(FailureKind::unreachable, noon, 0);
  }
  EXPECT_EQ(schedule.retry_at, noon + 30min);
  schedule.fail(FailureKind::refused, noon, 0);
  EXPECT_EQ(schedule.retry_at, noon + 3s) << "outages do not count as refusals";
}

TEST(RetrySchedule, WaitsForTheTimeThatTheCaNamesWithinBounds) {
  const auto retry_at = [](WallTime named) {
    RetrySchedule schedule;
    schedule.fail(FailureKind::rate_limited, noon, 0, named);
    return schedule.retry_at;
  };
  EXPECT_EQ(retry_at(noon + 3h), noon + 3h);
  EXPECT_EQ(retry_at(noon - 3h), noon + 1min);
  EXPECT_EQ(retry_at(noon + days(400)), noon + retry_pause_max);
}

TEST(RetrySchedule, ChanceAddsAtMostAQuarter) {
  std::mt19937 random(22);
  RetrySchedule even;
  RetrySchedule spread;
  for (int round = 0; round < 1000; ++round) {
    const auto kind = static_cast<FailureKind>(random() % 4);
    even.fail(kind, noon, 0);
    spread.fail(kind, noon, static_cast<std::uint32_t>(random()));
    ASSERT_GE(spread.retry_at, even.retry_at);
    ASSERT_LE(spread.retry_at, even.retry_at + (even.retry_at - noon) / 4);
  }
}

TEST(Renewal, IsDueAtTwoThirdsAndNeverInALoop) {
  EXPECT_EQ(renewal_time(noon, noon + days(90), noon), noon + days(60));
  EXPECT_EQ(renewal_time(noon, noon + days(6), noon + 1h), noon + days(4));
  const auto wrong_now = noon + days(3650);
  EXPECT_EQ(renewal_time(noon, noon + days(90), wrong_now), wrong_now + 24h);
}

TEST(Renewal, AnEarlyOneIsSpreadOverItsPeriodAndHappensOnce) {
  const edge::CertificatePolicy policy{{}, noon, 6h};
  std::array<int, 6> by_hour{};
  for (int home = 0; home < 6000; ++home) {
    const auto host = std::to_string(home) + ".homes.example";
    const auto due = early_renewal_time(policy, host, noon - 1s).value_or(WallTime());
    ++by_hour.at(static_cast<std::size_t>((due - noon) / 1h));
    ASSERT_FALSE(early_renewal_time(policy, host, due));
  }
  for (const auto homes : by_hour) {
    EXPECT_NEAR(homes, 1000, 150);
  }
  EXPECT_FALSE(early_renewal_time({}, "a.homes.example", WallTime()));
}

TEST(LegoOutput, ARateLimitKeepsItsTimeOutOfTheSummary) {
  const auto failure = explain_lego_output(
      "2027/01/15 08:00:00 [INFO] [a.example] acme: Obtaining bundled SAN certificate\n"
      "2027/01/15 08:00:01 Could not obtain certificates:\n\tacme: error: 429 :: POST :: "
      "https://ca.example/order :: urn:ietf:params:acme:error:rateLimited :: too many for "
      "a.example, retry after 2027-01-16 09:30:00 UTC: see the docs\n");
  EXPECT_EQ(failure.kind, FailureKind::rate_limited);
  EXPECT_EQ(failure.retry_after, read_time("2027-01-16T09:30:00Z"));
  EXPECT_TRUE(failure.problem.detail.starts_with("acme: error: 429"));
  EXPECT_EQ(failure.problem.summary.find("example"), std::string::npos);
}

TEST(LegoOutput, TellsOutagesFromRefusals) {
  const auto kind = [](const char* output) { return explain_lego_output(output).kind; };
  EXPECT_EQ(kind("dial tcp 192.0.2.1:443: connect: connection refused"), FailureKind::unreachable);
  EXPECT_EQ(kind("500 :: urn:ietf:params:acme:error:serverInternal"), FailureKind::unreachable);
  EXPECT_EQ(kind("400 :: urn:ietf:params:acme:error:connection :: x"), FailureKind::refused);
  EXPECT_EQ(kind("400 :: urn:ietf:params:acme:error:caa :: x"), FailureKind::refused);
  EXPECT_TRUE(explain_lego_output("acme:error:accountDoesNotExist").is_account_lost);
}

TEST(LegoOutput, ARetriedNonceIsNotTheFailure) {
  const std::string nonce = "acme: error: 400 :: urn:ietf:params:acme:error:badNonce :: bad";
  for (const std::string retry : {"[INFO] retry due to: ", "level=WARN msg=Retry. error="}) {
    const auto retried = retry + nonce + "\n";
    const auto failure = explain_lego_output(retried + "acme:error:connection :: x\n");
    EXPECT_EQ(failure.kind, FailureKind::refused);
    EXPECT_NE(failure.problem.summary.find("edge"), std::string::npos);
    EXPECT_EQ(explain_lego_output(retried + nonce).kind, FailureKind::unreachable);
  }
}

TEST(LegoOutput, AnyTextGivesOneShortPrintableLine) {
  const std::array<std::string, 8> pieces{
      "retry after ", "2027-01-16 09:30:00", "\n", "\x1B[2J", "2027/01/15 08:00:00 ",
      "\xFF",         std::string(300, 'x'), " "};
  std::mt19937 random(22);
  for (int round = 0; round < 5000; ++round) {
    std::string output;
    for (auto left = random() % 8; left > 0; --left) {
      const auto& piece = pieces.at(random() % pieces.size());
      output += piece.substr(0, random() % 3 == 0 ? random() % piece.size() : piece.size());
    }
    const auto problem = explain_lego_output(output).problem;
    ASSERT_FALSE(problem.summary.empty());
    ASSERT_LE(problem.detail.size(), 400U);
    ASSERT_EQ(problem.detail.find_first_of("\n\x1B\xFF"), std::string::npos);
  }
}

constexpr std::string_view golden_state =
    R"({"version":1,"choice":{"enabled":true,"setting":false},"url":"https://a.homes.example",)"
    R"("issuer":"https://ca.example/dir","obtainedAtMs":1800000000000,"failure":{"order":"o",)"
    R"("outages":2,"refusals":1,"retryAtMs":1800000060000,"rateLimited":true,"summary":"s",)"
    R"("detail":"d"}})"
    "\n";

TEST(StoredState, KeepsItsGoldenBytes) {
  const StoredState state{StoredState::Choice{true, false},
                          "https://a.homes.example",
                          "https://ca.example/dir",
                          noon,
                          "o",
                          {2, 1, noon + 1min, true},
                          {"s", "d"}};
  EXPECT_EQ(encode_state(state), golden_state);
  EXPECT_EQ(decode_state(golden_state).value(), state);
  EXPECT_EQ(decode_state(encode_state({})).value(), StoredState());
}

TEST(StoredState, RefusesEveryTruncationAndANewerVersion) {
  for (std::size_t size = 0; size + 1 < golden_state.size(); ++size) {
    ASSERT_FALSE(decode_state(golden_state.substr(0, size))) << size;
  }
  EXPECT_FALSE(decode_state("[1]"));
  EXPECT_NE(decode_state(R"({"version":2})").error().detail.find("newer"), std::string::npos);
}

TEST(StoredState, TheOwnersChoiceHoldsUntilTheSettingChanges) {
  StoredState state;
  EXPECT_TRUE(state.is_enabled(true));
  state.choice = {false, true};
  EXPECT_FALSE(state.is_enabled(true));
  state.choice = {true, false};
  EXPECT_TRUE(state.is_enabled(false));
  state.choice = {false, false};
  EXPECT_TRUE(state.is_enabled(true));
}

}  // namespace
}  // namespace hearth::https
