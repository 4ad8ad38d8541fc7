#include "actors/relay/ejection.hpp"

#include "actors/client/resume_policy.hpp"
#include "messages/home/sealed_request.hpp"
#include "tests/support/relay_fixture.hpp"

namespace hearth::relay {
namespace {

using namespace std::chrono_literals;

constexpr Instant noon = Instant{} + 12h;

std::set<AccountId> accounts(std::uint8_t count) {
  std::set<AccountId> all;
  for (std::uint8_t number = 1; number <= count; ++number) {
    all.insert(AccountId{{number}});
  }
  return all;
}

/// Three clients of three accounts report. Returns whether that ejects the super-peer.
bool three_report(Ejection& ejection, Instant now, std::uint8_t streaming = 3) {
  for (std::uint8_t number = 1; number <= 3; ++number) {
    EXPECT_TRUE(ejection.report(NodeId{{number}}, AccountId{{number}}, now));
  }
  return ejection.judge(accounts(streaming), now);
}

TEST(Ejection, NeedsAQuarterOfTheAccounts) {
  Ejection busy;
  EXPECT_FALSE(three_report(busy, noon, 13));
  Ejection ejection;
  EXPECT_TRUE(three_report(ejection, noon, 12));
}

TEST(Ejection, CountsEachClientAndEachAccountOnce) {
  Ejection one_client;
  Ejection one_account;
  for (std::uint8_t number = 1; number <= 20; ++number) {
    EXPECT_EQ(one_client.report(NodeId{{1}}, AccountId{{number}}, noon), number == 1);
    EXPECT_TRUE(one_account.report(NodeId{{number}}, AccountId{{1}}, noon));
  }
  EXPECT_FALSE(one_client.judge({}, noon));
  EXPECT_FALSE(one_account.judge({}, noon));
}

TEST(Ejection, ForgetsOldReports) {
  Ejection ejection;
  for (std::uint8_t number = 1; number <= 20; ++number) {
    const auto now = noon + number * 60s;
    EXPECT_TRUE(ejection.report(NodeId{{number}}, AccountId{{number}}, now));
    EXPECT_FALSE(ejection.judge({}, now));
  }
}

TEST(Ejection, IgnoresAnAccountOnlyWhileItsOwnLimitExplainsTheReport) {
  Ejection ejection;
  ejection.throttled(AccountId{{1}}, noon);
  EXPECT_FALSE(ejection.report(NodeId{{1}}, AccountId{{1}}, noon + 4s));
  EXPECT_TRUE(ejection.report(NodeId{{2}}, AccountId{{2}}, noon + 4s));
  EXPECT_FALSE(ejection.judge({}, noon + 4s));
  EXPECT_TRUE(ejection.report(NodeId{{1}}, AccountId{{1}}, noon + 5s));
  EXPECT_TRUE(ejection.judge({}, noon + 5s));
}

TEST(Ejection, LastsLongerWhileItRecurs) {
  Ejection ejection;
  auto now = noon;
  for (const auto period : {2min, 4min, 8min, 16min, 32min, 32min}) {
    ASSERT_TRUE(three_report(ejection, now));
    EXPECT_TRUE(ejection.holds(now + period - 1s));
    now += period;
    EXPECT_FALSE(ejection.holds(now));
  }
  ASSERT_TRUE(three_report(ejection, now + 1h));
  EXPECT_FALSE(ejection.holds(now + 1h + 2min));
}

class EjectedRelay : public test::RelayTest {
 public:
  /// A new household attaches, and its client reports. Returns how many are told to leave.
  std::size_t household_reports(std::uint8_t number) {
    const auto its_home = hearth::testing::identity_of(10 + number);
    const auto its_client = hearth::testing::identity_of(20 + number);
    up(its_home, Role::home);
    up(its_client, Role::client);
    const AttachHome attach{certificate(directory, its_home.keys, AccountId{{number}})};
    EXPECT_EQ(ask(its_home, Role::home, attach), ErrorCode::none);
    auto granted = leave(directory);
    granted.client = its_client.id;
    granted.client_exchange = its_client.keys.exchange;
    granted.home = its_home.id;
    const PresentTicket report{its_home.id, seal::sign_ticket(granted, directory.signing_seed),
                               true};
    last = bench->step(Delivered{{}, its_client.id, Role::client, 1, envelope(its_client, report)});
    return last.tells.size();
  }

  /// One household reports, and the directory answers so many requests of the line test in time.
  std::size_t told_after_line_test(int answered) {
    boot();
    last = up(directory, Role::directory);
    EXPECT_EQ(household_reports(1), 0U);
    for (std::uint32_t padding = 0; !last.asks.empty(); padding = 128U << 10U) {
      const auto request = unpack<directory::ListSuspended>(last.asks.back().envelope);
      EXPECT_EQ(request.value().padding_bytes, padding);
      const Result<Envelope> page = pack({}, directory::SuspendedListed{});
      const Result<Envelope> late = Error{ErrorCode::timed_out, {}};
      last = bench->step(Answered{last.asks.back().token, answered-- > 0 ? page : late});
    }
    return last.tells.size();
  }

  std::size_t told_after(Millis time) {
    pass(time);
    return bench->step(TimerFired{1}).tells.size();
  }

  Effects last;
};

TEST_F(EjectedRelay, BelievesOneAccountIfItsOwnLineIsSlow) {
  EXPECT_EQ(told_after_line_test(1), 1U);
  EXPECT_EQ(told_after_line_test(2), 0U) << "the line is well";
  EXPECT_EQ(told_after_line_test(0), 0U) << "the directory is slow";
}

TEST_F(EjectedRelay, SendsClientsAwayAtOnceAndRefusesNobody) {
  boot();
  EXPECT_EQ(household_reports(1), 0U);
  EXPECT_EQ(household_reports(2), 2U);
  EXPECT_EQ(told_after(500ms), 0U) << "homes stay where they would have no standby";
  up(home, Role::home);
  EXPECT_EQ(attach(), ErrorCode::none);
  EXPECT_EQ(told_after(60s), 2U);
  EXPECT_EQ(told_after(61s), 0U) << "the ejection is over";
}

class SlowStream : public ::testing::Test {
 public:
  static constexpr std::uint64_t needed = 500'000;

  /// The stream leaves `slow`, and gets 300 kB through `next` within `took`.
  std::optional<NodeId> blamed_after(const NodeId& next, Millis took) const {
    client::ResumePolicy policy{noon};
    policy.set_needed_rate(needed);
    policy.planned({slow}, noon);
    policy.paced(needed / 4);
    const auto broken = policy.too_slow(noon).value_or(client::StreamBroken{});
    EXPECT_EQ(policy.after_break(broken, noon).step, client::Resume::Step::retry);
    policy.planned({next}, noon);
    policy.received(60'000, noon);
    EXPECT_FALSE(policy.follow_up({}, noon));
    policy.received(300'000, noon + took);
    const auto question = policy.follow_up({}, noon + took);
    EXPECT_FALSE(policy.follow_up({}, noon + took)) << "it is said once";
    return question ? question->blamed : std::nullopt;
  }

  NodeId slow{{1}};
  NodeId other{{2}};
};

TEST_F(SlowStream, BlamesASuperPeerOnlyIfAnotherKeepsUp) {
  EXPECT_EQ(blamed_after(other, 100ms), slow);
  EXPECT_FALSE(blamed_after(other, 2s)) << "the client's own line is slow";
  EXPECT_FALSE(blamed_after(slow, 100ms));
}

TEST_F(SlowStream, WatchesItsSuperPeerIfItIsATranscode) {
  client::ResumePolicy policy{noon, true};
  policy.planned({slow}, noon);
  policy.received(1, noon);
  EXPECT_FALSE(policy.follow_up({}, noon)) << "its consumer has all that it wants";
  policy.paced(1);
  const auto question = policy.follow_up({}, noon).value_or(client::PlanStream{});
  EXPECT_EQ(question.once_lost, slow);
  policy.paced(1);
  EXPECT_FALSE(policy.follow_up({}, noon + 2s)) << "one question is open at a time";

  const seal::StreamContext context{{}, {}, 1};
  auto sealed = home::seal_request(context, {});
  client::StreamPlan plan{{}, {}, {}, {}, {}, context, std::move(sealed.grants), {}, {other}};
  EXPECT_TRUE(policy.watched(question, client::Answer{std::move(plan)}));
}

}  // namespace
}  // namespace hearth::relay
