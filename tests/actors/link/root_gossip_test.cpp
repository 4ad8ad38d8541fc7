// Changes of the root keys spread with the node list, and directories learn who has followed.

#include "actors/link/node_list_gossip.hpp"
#include "messages/seal/root_changes.hpp"
#include "tests/support/identities.hpp"

#include <gtest/gtest.h>

#include <deque>
#include <limits>

namespace hearth::link::root_gossip_test {
namespace {

using testing::identity_of;

struct RootGossip : ::testing::Test {
  struct Node {
    Role role;
    NodeListGossip gossip;
    std::size_t received = 0;  ///< In bytes.
  };

  static Bytes list_by(std::uint8_t root, std::uint64_t serial) {
    seal::NodeList list{serial, testing::some_day, {}};
    list.nodes.push_back({identity_of(90).keys, Role::directory, "eu", {{"a", 1}}, {}, true});
    return seal::sign_node_list(list, identity_of(root).signing_seed);
  }

  /// Returns the node's number, by which the others also name their session with it.
  std::uint64_t add(Role role, const std::vector<std::uint64_t>& peers) {
    const auto self = nodes.size();
    nodes.push_back({role, {founding, list_by(1, 7), {7, 0, testing::some_day}}});
    for (const auto peer : peers) {
      const auto other = nodes[peer].role;
      nodes[self].gossip.add(peer, other, role == Role::super_peer && other == Role::directory);
      nodes[peer].gossip.add(self, role);
    }
    return self;
  }

  void settle() {
    for (int round = 0; round < 12; ++round) {
      now += NodeListGossip::report_period;
      for (std::uint64_t from = 0; from < nodes.size(); ++from) {
        for (auto& [to, frame] : nodes[from].gossip.take_frames(now)) {
          deliver(from, to, std::move(frame));
        }
      }
    }
  }

  void deliver(std::uint64_t from, std::uint64_t to, OutFrame frame) {
    nodes[to].received += frame.raw.size();
    if (frame.header.kind == FrameKind::node_list) {
      static_cast<void>(nodes[to].gossip.adopt(frame.raw));
    } else {
      ASSERT_TRUE(nodes[to].gossip.on_version(from, frame.raw, frame.header.correlation));
    }
  }

  void publish(const Bytes& list) {
    ASSERT_TRUE(nodes[directory].gossip.adopt(list));
    settle();
  }

  std::array<seal::Identity, 2> keys{identity_of(1), identity_of(2)};
  seal::RootKeys founding{keys[0].keys.signing, keys[1].keys.signing};
  Bytes changed =
      seal::with_root_changes(list_by(2, seal::first_serial_of(1)),
                              seal::add_root_change({}, founding, keys, {keys[1], identity_of(3)}));
  Instant now{};
  std::deque<Node> nodes;
  std::uint64_t directory = add(Role::directory, {});
  std::vector<std::uint64_t> relays{add(Role::super_peer, {directory}),
                                    add(Role::super_peer, {directory})};
  std::uint64_t home = add(Role::home, relays);
};

TEST_F(RootGossip, AChangeOvertakesAThiefsListWithTheHighestSerial) {
  publish(list_by(1, std::numeric_limits<std::uint64_t>::max()));
  ASSERT_EQ(nodes[home].gossip.signed_list(), nodes[directory].gossip.signed_list());
  publish(changed);
  EXPECT_EQ(nodes[home].gossip.signed_list(), changed);
}

TEST_F(RootGossip, AHomeReceivesNoMoreBytesForAListAfterAChangeThanBefore) {
  settle();
  nodes[home].received = 0;
  publish(list_by(2, 8));
  const auto before = nodes[home].received;
  publish(changed);
  nodes[home].received = 0;
  publish(list_by(3, seal::first_serial_of(1) + 1));
  EXPECT_EQ(nodes[home].received, before);
  EXPECT_EQ(nodes[home].gossip.signed_list(), nodes[directory].gossip.signed_list());
}

TEST_F(RootGossip, TheDirectoryCountsEachHomeOnceWhileItIsAttached) {
  add(Role::home, relays);
  publish(changed);
  EXPECT_EQ(nodes[directory].gossip.census(), (RootCensus{.following = 2}));
  for (const auto relay : relays) {
    nodes[relay].gossip.remove(home);
  }
  settle();
  EXPECT_EQ(nodes[directory].gossip.census(), (RootCensus{.following = 1}));
}

TEST_F(RootGossip, WhoeverRefusesAChangeIsCountedAsBehind) {
  const std::array fresh{identity_of(4), identity_of(5)};
  const auto list = seal::with_root_changes(list_by(4, seal::first_serial_of(1)),
                                            seal::add_root_change({}, founding, {}, fresh));
  const seal::RootKeys pinned{fresh[0].keys.signing, fresh[1].keys.signing};
  const NodeListGossip confirmed(pinned, list, {seal::first_serial_of(1), 0, testing::some_day});
  nodes[directory].gossip = nodes[relays[0]].gossip = confirmed;
  for (const auto relay : relays) {
    nodes[directory].gossip.add(relay, Role::super_peer);
  }
  nodes[relays[0]].gossip.add(directory, Role::directory, true);
  nodes[relays[0]].gossip.add(home, Role::home);
  settle();
  EXPECT_EQ(nodes[directory].gossip.census(), (RootCensus{.behind = 1, .servers = 1}));
}

TEST_F(RootGossip, OnlyASuperPeerMayReportHomes) {
  EXPECT_FALSE(nodes[relays[0]].gossip.on_version(home, Bytes(36), 1));
}

}  // namespace
}  // namespace hearth::link::root_gossip_test
