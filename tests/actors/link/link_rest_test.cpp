// What a link does while nobody uses its node.

#include "actors/link/link_machine.hpp"
#include "tests/support/link_world.hpp"

#include <gtest/gtest.h>

namespace hearth::link {
namespace {

using namespace hearth::testing;
using namespace std::chrono_literals;

/// A phone and a home, a directory that serves both, and the super-peer where they meet.
class LinkRest : public ::testing::Test {
 protected:
  LinkRest() {
    for (auto* node : {&device, &house}) {
      world.order(**node, Dial{directory.id()});
      world.order(**node, Dial{relay.id()});
    }
    world.run();
    world.order(*house, AttachTunnel{relay.id(), house->session_with(relay), 9, device->id(),
                                     std::nullopt, false});
    world.order(relay, BridgeTunnel{device->id(), relay.session_with(*device), 7, house->id(),
                                    relay.session_with(*house), 9});
    world.order(*device, AttachTunnel{relay.id(), device->session_with(relay), 7, house->id(),
                                      home_pc.identity.keys, true});
    world.run();
    world.on_bytes = [this](const LinkNode& from, const LinkNode& to, Bytes&) {
      ++sent[{from.id(), to.id()}];
    };
  }

  [[nodiscard]] int sent_by(const LinkNode& from, const LinkNode& to) {
    return sent[{from.id(), to.id()}];
  }

  LinkWorld world;
  LinkNode& directory = world.add(directory_a, "directory-a");
  LinkNode& relay = world.add(super_peer, "super-peer");
  LinkNode* device = &world.add(phone, "phone");
  LinkNode* house = &world.add(home_pc, "home");
  std::map<std::pair<NodeId, NodeId>, int> sent;
};

TEST_F(LinkRest, AClientKeepsItsSessionsWithAWordInFourMinutes) {
  world.order(*device, Rest{true});
  world.pass(20min);
  EXPECT_TRUE(device->is_up(directory) && directory.is_up(*device));
  EXPECT_TRUE(device->is_up(relay) && relay.is_up(*device));
  EXPECT_TRUE(device->is_up(*house) && house->is_up(*device)) << "the tunnel costs nothing";
  EXPECT_GE(sent_by(*device, directory), 4);
  EXPECT_LE(sent_by(*device, directory), 5);
  EXPECT_LE(sent_by(*device, relay), 5);
}

TEST_F(LinkRest, AHomeIsWatchedOnlyWhereOthersLookForIt) {
  world.order(*house, Rest{true});
  world.pass(20min);
  EXPECT_LE(sent_by(*house, directory), 7);
  house->reads = false;
  relay.reads = false;
  world.pass(7s);
  EXPECT_FALSE(relay.is_up(*house));
}

TEST_F(LinkRest, UsedAgainAClientSoonKnowsWhoHasGone) {
  world.order(*device, Rest{true});
  world.pass(60s);
  directory.reads = false;
  world.pass(60s);
  EXPECT_TRUE(device->is_up(directory));
  world.order(*device, Rest{false});
  world.pass(3s);
  EXPECT_FALSE(device->is_up(directory));
  EXPECT_TRUE(device->is_up(relay) && device->is_up(*house));
}

TEST_F(LinkRest, AQuestionSoonShowsWhoHasGoneWhereNobodySaysThatTheNodeIsUsed) {
  world.order(*device, Rest{true});
  world.pass(60s);
  directory.reads = false;
  world.pass(60s);
  world.ask(*device, 1, directory,
            envelope_to(device->self, directory.self, "accounts", directory::ListHomes{}), 10s);
  world.pass(4s);
  EXPECT_FALSE(device->is_up(directory));
  ASSERT_EQ(device->answers[1].size(), 1U);
  EXPECT_FALSE(device->answers[1].front());
}

TEST_F(LinkRest, AClientThatVanishedIsForgottenInTheEnd) {
  world.order(*device, Rest{true});
  device->reads = false;
  device->runs = false;
  world.pass(9min);
  EXPECT_TRUE(directory.is_up(*device));
  world.pass(3min);
  EXPECT_FALSE(directory.is_up(*device));
}

}  // namespace
}  // namespace hearth::link
