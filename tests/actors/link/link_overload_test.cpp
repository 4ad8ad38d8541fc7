// A server that gets more calls than it can answer, and those who call it.

#include "actors/link/link_machine.hpp"
#include "tests/support/link_world.hpp"

#include <gtest/gtest.h>

#include <deque>

namespace hearth::link::overload_test {
namespace {

using namespace hearth::testing;
using namespace std::chrono_literals;

LinkOptions options_of(const LinkSelf& self) {
  LinkOptions options;
  options.self = self;
  return options;
}

/// The test is the server's second thread.
class SlowServer : public ::testing::Test {
 public:
  std::uint64_t call(const LinkSelf& who, Millis waited = {}, const std::string& source = {}) {
    Bytes hello;
    ChannelMachine(who, Purpose::control, contact_of(super_peer)).open(hello);
    const auto number =
        server.accepted(source.empty() ? std::to_string(++sources) : source, at, waited);
    server.received(number, hello, at);
    listen();
    return number;
  }

  void work_for(Millis time) {
    at.now += time;
    const auto work = std::move(working.front());
    working.pop_front();
    work->run();
    server.hello_answered(*work, at);
    listen();
  }

  void listen() {
    for (const auto& output : server.take_outputs()) {
      if (const auto* sent = std::get_if<SendBytes>(&output)) {
        answered.push_back(sent->connection);
      } else if (const auto* closed = std::get_if<CloseConnection>(&output)) {
        refused[closed->connection] = decode_refusal(closed->refusal).value_or(0ms);
      }
    }
  }

  /// By then the server knows that a hello takes it 50 ms.
  void warm_up() {
    for (std::size_t i = 0; i < hellos_at_once + 2; ++i) {
      call(home_pc);
    }
    for (int i = 0; i < 100; ++i) {
      work_for(50ms);
      call(home_pc);
    }
    answered.clear();
  }

  const std::size_t hellos_at_once = LinkLimits().hellos_at_once;
  std::deque<std::unique_ptr<HelloWork>> working;
  LinkMachine server{[this] {
    auto options = options_of(super_peer);
    options.defer_hello = [this](auto work) { working.push_back(std::move(work)); };
    return options;
  }()};
  LinkTime at{Instant{1h}, some_day};
  int sources = 0;
  std::vector<std::uint64_t> answered;
  std::map<std::uint64_t, Millis> refused;
};

TEST_F(SlowServer, AClientPassesTheHomesThatWait) {
  warm_up();
  for (int i = 0; i < 100; ++i) {
    call(home_pc);
  }
  const auto listener = call(phone);
  EXPECT_EQ(working.size(), hellos_at_once);
  for (std::size_t i = 0; i <= hellos_at_once; ++i) {
    work_for(50ms);
  }
  EXPECT_EQ(answered.back(), listener);
}

TEST_F(SlowServer, AHerdIsSpreadOverTheTimeThatItNeedsAndCostsNoCryptography) {
  warm_up();
  EXPECT_TRUE(refused.empty());
  EXPECT_LT(server.overloaded_until(), at.now);
  for (int i = 0; i < 400; ++i) {
    call(home_pc);
  }
  EXPECT_EQ(working.size(), hellos_at_once);
  EXPECT_GT(refused.size(), 390U);
  EXPECT_LT(refused.begin()->second, 500ms);
  EXPECT_GT(refused.rbegin()->second, 5s);
  EXPECT_LT(refused.rbegin()->second, 20s);  // The work takes that long.
  EXPECT_GT(server.overloaded_until(), at.now + refused.rbegin()->second);
}

TEST_F(SlowServer, CallersThatIgnoreTheirTimesPutNobodyOffBeyondTheBound) {
  warm_up();
  for (int i = 0; i < 1500; ++i) {
    call(home_pc);
  }
  for (const auto& [number, after] : refused) {
    ASSERT_LE(after, LinkLimits().return_after_max);
  }
}

TEST_F(SlowServer, WhoHasWaitedTooLongGetsNoWork) {
  const auto gone = call(phone, 4s);
  EXPECT_TRUE(working.empty());
  EXPECT_GT(refused.at(gone), 0ms);
  for (std::size_t i = 0; i < hellos_at_once; ++i) {
    call(home_pc, 2s);
  }
  const auto waiting = call(home_pc);
  at.now += 900ms;
  server.sweep(at);
  listen();
  EXPECT_GT(refused.at(waiting), 0ms);
  EXPECT_EQ(refused.size(), 2U);
}

TEST_F(SlowServer, OneAddressLeavesRoomForItsOwnHandshakesAndForOthers) {
  for (int i = 0; i < 200; ++i) {
    call(home_pc, {}, "crowd");
  }
  EXPECT_FALSE(refused.contains(call(home_pc)));
  work_for(1ms);
  EXPECT_EQ(answered.size(), 1U);
}

TEST_F(SlowServer, AHelloThatIsWrongOrWhoseCallerHasGoneFreesItsPlace) {
  std::vector<std::uint64_t> numbers(hellos_at_once + 3);
  for (auto& number : numbers) {
    number = call(home_pc);
  }
  server.closed(numbers.front(), at);
  server.closed(numbers.at(hellos_at_once), at);
  working.at(1)->hello.back() ^= 1U;
  while (!working.empty()) {
    work_for(1ms);
  }
  EXPECT_EQ(answered.size(), numbers.size() - 3);
  EXPECT_EQ(answered.back(), numbers.back());
}

TEST(Refusal, ItsReceiverCallsAgainAtThatTimeButNotAfterTheBound) {
  for (const auto& [told, waits] : {std::pair<Millis, Millis>{7s, 7s}, {1h, 25s}}) {
    LinkWorld world;
    auto& house = world.add(home_pc, "house");
    auto& machine = house.machine;
    machine.order(Idle{.is_unused = true}, world.at());
    machine.order(Dial{super_peer.identity.id}, world.at());
    const auto connection = std::ranges::count_if(machine.take_outputs(), [](const auto& output) {
      return std::holds_alternative<OpenConnection>(output);
    });
    ASSERT_EQ(connection, 1);
    const auto refusal = encode_refusal(told);
    machine.received(1, BytesView(refusal).first(5), world.at());
    machine.received(1, BytesView(refusal).subspan(5), world.at());
    EXPECT_EQ(machine.sessions(), 0U);
    machine.sweep({world.now + waits - 1ms, some_day});
    EXPECT_EQ(machine.sessions(), 0U);
    machine.sweep({world.now + waits, some_day});
    EXPECT_EQ(machine.sessions(), 1U);
  }
}

/// A directory's replicas have no handler for it.
TEST(Refusal, IsToldOnlyToTheActorsOfAHome) {
  for (const auto& caller : {home_pc, directory_a}) {
    LinkWorld world;
    auto& node = world.add(caller, "caller");
    node.machine.order(Idle{.is_unused = true}, world.at());
    node.machine.order(Dial{super_peer.identity.id}, world.at());
    static_cast<void>(node.machine.take_outputs());
    node.machine.received(1, encode_refusal(7s), world.at());
    world.settle(node);
    ASSERT_EQ(node.busy.size(), caller.role == Role::home ? 1U : 0U);
    EXPECT_TRUE(node.busy.empty() || node.busy.front().retry_after == 7s);
  }
}

class RetryBudget : public ::testing::Test {
 public:
  RetryBudget() {
    for (std::uint8_t i = 1; i <= 12; ++i) {
      plan.want(NodeId{{i}}, Role::super_peer);
    }
  }

  /// Every try fails at once.
  std::map<NodeId, int> fail_for(Millis time) {
    std::map<NodeId, int> tries;
    for (const auto end = now + time; now < end; now += 10ms) {
      for (const auto& each : plan.due(now)) {
        ++tries[each.node];
        ++calls;
        plan.failed(each.node);
      }
    }
    return tries;
  }

  DialPlan plan{7, true};
  Instant now{1h};
  int calls = 0;
};

TEST_F(RetryBudget, TwelveDeadServersGetLessThanOneCallASecondAndEachItsShare) {
  fail_for(15s);
  calls = 0;
  EXPECT_EQ(fail_for(15s).size(), 12U);
  fail_for(85s);
  EXPECT_LE(calls, 100);
  EXPECT_GE(calls, 80);
}

TEST_F(RetryBudget, AServerThatWasJustLostIsCalledBeforeThoseThatAreLongDead) {
  const NodeId lost{{99}};
  plan.want(lost, Role::super_peer);
  plan.came(lost, now);
  fail_for(120s);
  plan.went(lost, now);
  EXPECT_GE(fail_for(3s)[lost], 3);
}

TEST_F(RetryBudget, AfterTwoRefusalsOnlyTheOtherRoleIsCalledUntilTheFirstTime) {
  const NodeId directory{{99}};
  plan.want(directory, Role::directory);
  for (const auto& each : plan.due(now)) {
    const auto number = each.node.bytes.front();
    number <= 2 ? plan.refused(each.node, now + number * 10s) : plan.failed(each.node);
  }
  const auto tries = fail_for(10s);
  EXPECT_EQ(tries.size(), 1U);
  EXPECT_TRUE(tries.contains(directory));
  EXPECT_TRUE(fail_for(10ms).contains(NodeId{{1}}));
  EXPECT_GT(fail_for(5s).size(), 2U);
}

TEST(BusyServers, NoThirdIsCalledWhileTwoThatHungUpLetTheCallerWait) {
  for (const bool has_hung_up : {true, false}) {
    DialPlan plan{7, true};
    const Instant now{1h};
    for (const auto& own : {NodeId{{1}}, NodeId{{2}}}) {
      plan.want(own, Role::super_peer);
      plan.came(own, now - 1min);
      plan.went(own, now, has_hung_up);
    }
    EXPECT_EQ(plan.due(now + 1s).size(), 2U);
    plan.want(NodeId{{3}}, Role::super_peer);
    EXPECT_EQ(plan.due(now + 2s).empty(), has_hung_up) << "silent ones may be dead";
  }
}

}  // namespace
}  // namespace hearth::link::overload_test
