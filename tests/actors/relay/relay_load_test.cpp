// What a super-peer says of its load, and how it makes room before it is full.

#include "messages/relay/relay_messages.hpp"
#include "tests/support/relay_fixture.hpp"

namespace hearth::relay {
namespace {

using namespace std::chrono_literals;

class RelayLoad : public test::RelayTest {
 protected:
  void attach(const seal::Identity& who) {
    up(who, Role::home);
    const AttachHome message{certificate(directory, who.keys)};
    ASSERT_EQ(ask(who, Role::home, message), ErrorCode::none);
  }

  void tick() {
    pass(500ms);
    last = bench->step(TimerFired{1});
  }
  /// That those who connect from now on hear; nothing: the same as before.
  [[nodiscard]] std::optional<std::uint16_t> told() const {
    const auto orders = only<TellLoad>(last.link);
    return orders.empty() ? std::nullopt : std::optional(orders[0].load);
  }
  [[nodiscard]] std::vector<NodeId> sent_away() const {
    std::vector<NodeId> nodes;
    for (const auto& tell : last.tells) {
      if (unpack<LeaveRelay>(tell.envelope)) {
        nodes.push_back(tell.to);
      }
    }
    return nodes;
  }

  Effects last;
};

TEST_F(RelayLoad, IsToldWhenItChanges) {
  boot({.homes = 4});
  tick();
  EXPECT_FALSE(told());
  attach(home);
  tick();
  EXPECT_EQ(told(), link::load_full / 4);
  tick();
  EXPECT_FALSE(told());
  last = bench->step(RelayExternal(DrainAsked{7, true, 10s}));
  EXPECT_EQ(told(), link::load_full) << "nobody is to come";
  last = bench->step(RelayExternal(DrainAsked{8, false, 10s}));
  EXPECT_EQ(told(), link::load_full / 4);
}

TEST_F(RelayLoad, IsThatOfWhateverIsScarcest) {
  boot({.homes = 4, .streams = 1});
  attach(home);
  up(client, Role::client);
  const OpenWanted wanted{1, client.id, {home.id, ticket(), {}}};
  bench->step(RelayExternal(wanted));
  tick();
  EXPECT_EQ(told(), link::load_full);
  last = bench->step(RelayExternal(wanted));
  EXPECT_EQ(only<DenyOpen>(last.commands).at(0).reason, ErrorCode::limit_reached);
}

TEST_F(RelayLoad, SendsHomesAwayThatNobodyUsesBeforeItIsFull) {
  boot({.homes = 10});
  const auto idle = hearth::testing::identity_of(20);
  for (std::uint8_t i = 0; i < 7; ++i) {
    attach(hearth::testing::identity_of(static_cast<std::uint8_t>(21 + i)));
  }
  attach(home);
  up(client, Role::client);
  bench->step(RelayExternal(OpenWanted{1, client.id, {home.id, ticket(), {}}}));
  tick();
  EXPECT_TRUE(sent_away().empty());
  attach(idle);
  std::vector<NodeId> all;
  for (int i = 0; i < 12; ++i) {
    tick();
    const auto now = sent_away();
    EXPECT_LE(now.size(), 1U) << "the next one may not be needed";
    all.insert(all.end(), now.begin(), now.end());
  }
  EXPECT_EQ(all.size(), 8U) << "each is told once";
  EXPECT_EQ(std::count(all.begin(), all.end(), home.id), 0);
}

}  // namespace
}  // namespace hearth::relay
