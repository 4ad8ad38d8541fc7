// How a link measures round trips and reports silent peers.

#include "actors/link/peer_probe.hpp"
#include "tests/support/link_world.hpp"

#include <gtest/gtest.h>

namespace hearth::link {
namespace {

using namespace hearth::testing;
using namespace std::chrono_literals;

class PeerProbeTest : public ::testing::Test {
 public:
  Millis after_a_pong_in(Millis round_trip) {
    probe.sent(++correlation, now);
    now += round_trip;
    probe.answered(correlation, now);
    return probe.round_trip();
  }

  PeerProbe probe{80ms};
  Instant now{1h};
  std::uint64_t correlation = 0;
};

TEST_F(PeerProbeTest, IgnoresOneLatePongAndFollowsTwo) {
  for (int i = 0; i < 9; ++i) {
    after_a_pong_in(80ms);
  }
  EXPECT_EQ(after_a_pong_in(900ms), 80ms);
  EXPECT_EQ(after_a_pong_in(80ms), 80ms);
  after_a_pong_in(900ms);
  EXPECT_EQ(after_a_pong_in(750ms), 750ms);
}

TEST_F(PeerProbeTest, WaitsLongerForAPongOnASlowLine) {
  after_a_pong_in(700ms);
  after_a_pong_in(700ms);
  EXPECT_EQ(probe.overdue_at(500ms, {}), Instant::max());
  probe.sent(++correlation, now);
  probe.sent(++correlation, now + 400ms);
  EXPECT_EQ(probe.overdue_at(500ms, {}), now + 2600ms);
}

TEST_F(PeerProbeTest, TakesNoSampleFromAPongThatNobodyAskedFor) {
  probe.answered(7, now);
  probe.sent(8, now);
  probe.answered(9, now + 5s);
  probe.answered(9, now + 5s);
  EXPECT_EQ(probe.round_trip(), 80ms);
}

class LinkHealth : public ::testing::Test {
 public:
  LinkHealth() {
    first.machine.bind("accounts");
    world.order(device, Dial{first.id()});
    world.order(second, Dial{first.id()});
    world.run();
  }

  static bool is_silent(const LinkNode& peer, const LinkNode& to) {
    const auto report = to.health.find(peer.id());
    return report != to.health.end() && report->second.is_silent;
  }
  void ask() {
    world.ask(device, 1, first,
              envelope_to(device.self, first.self, "accounts", directory::ListHomes{}));
    world.run();
  }
  int pieces_sent_in(Millis time) {
    int pieces = 0;
    world.on_bytes = [&](const LinkNode& from, const LinkNode&, Bytes&) {
      pieces += &from == &device ? 1 : 0;
    };
    world.pass(time);
    world.on_bytes = nullptr;
    return pieces;
  }

  LinkWorld world;
  LinkNode& first = world.add(directory_a, "directory-a");
  LinkNode& second = world.add(directory_b, "directory-b");
  LinkNode& device = world.add(phone, "phone");
};

TEST_F(LinkHealth, AClientThatWaitsHearsOfASilentServerWithinASecondAndKeepsTheSession) {
  ask();
  world.pass(3s);
  EXPECT_FALSE(is_silent(first, device));
  first.reads = false;
  first.runs = false;
  world.pass(1s);
  EXPECT_TRUE(is_silent(first, device));
  first.reads = true;
  world.run();
  EXPECT_FALSE(is_silent(first, device));
  EXPECT_TRUE(device.downs.empty());
}

TEST_F(LinkHealth, ADirectoryWarnsClientsUntilItHasHadTheOthersBackForAWhile) {
  const auto warns = [this] {
    ask();
    world.pass(1s);
    return device.health[first.id()].is_late;
  };
  EXPECT_FALSE(warns());
  second.reads = second.runs = false;
  world.pass(60s);
  ASSERT_FALSE(first.is_up(second));
  EXPECT_TRUE(warns());
  second.reads = second.runs = true;
  world.pass(10s);
  ASSERT_TRUE(first.is_up(second));
  EXPECT_TRUE(warns());
  world.pass(20s);
  EXPECT_FALSE(warns());
}

TEST_F(LinkHealth, ADirectoryThatIsHeardButDoesNotHearIsSilent) {
  world.pass(3s);
  first.reads = false;  // Its own pings still arrive.
  world.pass(1200ms);
  EXPECT_TRUE(is_silent(first, second));
  EXPECT_TRUE(second.is_up(first));
}

TEST_F(LinkHealth, DirectoriesOnASlowLineSendBatchesAndBearLongerSilence) {
  const auto pieces_for_ten_requests = [this] {
    int pieces = 0;
    world.on_bytes = [&](const LinkNode& from, const LinkNode&, Bytes&) {
      pieces += &from == &second ? 1 : 0;
    };
    first.delivered.clear();
    for (std::uint64_t i = 0; i < 10; ++i) {
      world.ask(second, i, first,
                envelope_to(second.self, first.self, "accounts", directory::Forwarded{}));
    }
    world.pass(100ms);
    world.on_bytes = nullptr;
    EXPECT_EQ(first.delivered.size(), 10U);
    return pieces;
  };
  EXPECT_GE(pieces_for_ten_requests(), 10);
  for (int i = 0; i < 12; ++i) {  // Each pong comes 700 ms after its ping.
    world.now += 400ms;
    second.machine.sweep(world.at());
    world.settle(second);
    world.now += 700ms;
    world.run();
  }
  EXPECT_EQ(second.health.at(first.id()).round_trip, 700ms);
  EXPECT_EQ(first.machine.spares(), 3U);
  EXPECT_EQ(pieces_for_ten_requests(), 4) << "one batch on each connection";
  first.reads = false;
  first.runs = false;
  world.pass(8s);
  EXPECT_TRUE(second.is_up(first));
  world.pass(5s);
  EXPECT_FALSE(second.is_up(first));
}

TEST_F(LinkHealth, AClientStopsProbingSoonAfterItsLastAnswer) {
  const auto unused = pieces_sent_in(20s);
  ask();
  world.reply(first, first.delivered.at(0).second, Error{ErrorCode::device_unknown, {}});
  world.run();
  EXPECT_GE(pieces_sent_in(1600ms), 3);
  EXPECT_LE(pieces_sent_in(20s), unused + 1);
}

TEST_F(LinkHealth, AClientThatAlwaysHearsAnswersStillMeasuresItsRoundTrip) {
  for (int i = 0; i < 60; ++i) {  // Each answer and each pong takes 200 ms.
    ask();
    world.reply(first, first.delivered.back().second, Error{ErrorCode::device_unknown, {}});
    world.run();
    device.machine.sweep(world.at());
    world.settle(device);
    world.now += 200ms;
  }
  EXPECT_EQ(device.health[first.id()].round_trip, 200ms);
}

TEST_F(LinkHealth, AClientAtRestSendsNoProbes) {
  world.order(device, Rest{true});
  ask();
  world.reply(first, first.delivered.at(0).second, Error{ErrorCode::device_unknown, {}});
  world.run();
  EXPECT_EQ(pieces_sent_in(60s), 0);
}

}  // namespace
}  // namespace hearth::link
