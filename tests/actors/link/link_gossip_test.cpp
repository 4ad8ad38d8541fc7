// Node lists spread over links, and servers repeat the time.

#include "messages/link/list_download.hpp"
#include "tests/support/link_world.hpp"

#include <gtest/gtest.h>

namespace hearth::link {
namespace {

using namespace hearth::testing;
using namespace std::chrono_literals;

/// A phone and a home that are both connected to a directory.
struct LinkGossip : ::testing::Test {
  LinkNode& add(const LinkSelf& self, const std::string& host) {
    world.gossips = true;
    return world.add(self, host);
  }
  void connect(LinkNode& from, const LinkNode& to) {
    world.order(from, Dial{to.id()});
    world.run();
  }
  void publish(LinkNode& node, const seal::NodeList& list) {
    ASSERT_TRUE(node.machine.replace_nodes(sign_node_list(list, root_seed), world.at()));
    world.settle(node);
    world.run();
  }
  void SetUp() override {
    connect(device, server);
    connect(house, server);
    ++newer.serial;
  }

  LinkWorld world;
  LinkNode& server = add(directory_a, "directory-a");
  LinkNode& device = add(phone, "phone");
  LinkNode& house = add(home_pc, "home");
  seal::NodeList newer = cluster_list();
};

TEST_F(LinkGossip, AListReachesEverybodyFromAnyNodeEvenWhenItHasExpired) {
  newer.not_after = some_day - 24h;
  publish(device, newer);
  auto& late = add(super_peer, "super-peer");
  connect(late, server);
  for (const auto* node : {&server, &house, &late}) {
    EXPECT_EQ(node->machine.nodes(), newer) << node->host;
  }
}

TEST_F(LinkGossip, AListLongerThanAFrameArrivesWhole) {
  for (std::uint8_t i = 100; i < 200; ++i) {
    auto node = listed({identity_of(i), Role::super_peer, "eu"}, std::string(250, 'a'));
    node.control.assign(4, {std::string(250, 'b'), 1});
    newer.nodes.push_back(node);
  }
  publish(server, newer);
  ASSERT_GT(server.machine.signed_list().size(), limits::frame_bytes_max);
  EXPECT_EQ(house.machine.nodes(), newer);
}

TEST_F(LinkGossip, APeerWithoutASignedListIsSentNone) {
  const LinkSelf listless{identity_of(20), Role::client, ""};
  RawPeer peer(world, server, listless);
  publish(server, newer);
  peer.exchange();
  EXPECT_TRUE(peer.is_proven() && !peer.is_closed());
  EXPECT_TRUE(peer.frames.empty());
}

TEST_F(LinkGossip, ForgedAndOlderListsChangeNothing) {
  const LinkSelf stranger{identity_of(20), Role::client, ""};
  RawPeer peer(world, server, stranger);
  publish(server, newer);
  auto forged = newer;
  ++forged.serial;
  peer.say({.kind = FrameKind::node_list}, sign_node_list(forged, secret_of(21)));
  peer.say({.kind = FrameKind::node_list}, sign_node_list(cluster_list(), root_seed));
  EXPECT_EQ(server.machine.nodes(), newer);
}

TEST_F(LinkGossip, ANodeThatWasWantedBeforeItWasListedIsDialledThen) {
  const LinkSelf fresh{identity_of(22), Role::super_peer, "eu"};
  const auto& relay = add(fresh, "fresh");
  connect(device, relay);
  connect(house, relay);
  world.order(house, LetGo{relay.id()});
  ASSERT_FALSE(device.is_up(relay));
  newer.nodes.push_back(listed(fresh, "fresh"));
  publish(server, newer);
  EXPECT_TRUE(device.is_up(relay));
  EXPECT_FALSE(house.is_up(relay));
}

TEST_F(LinkGossip, AStrangerDownloadsTheListOnceAndIsClosed) {
  const auto connection = server.machine.accepted("192.0.2.1", world.at());
  server.machine.received(connection, list_request, world.at());
  server.machine.received(connection, list_request, world.at());
  world.pass(4s);
  EXPECT_EQ(server.raw[connection],
            encode_list_download({{root_key()}, server.machine.signed_list()}));
  EXPECT_TRUE(server.closed.contains(connection));
}

TEST(NodeListGossip, SendsInBurstsAndOnceToEachSession) {
  NodeListGossip gossip({}, Bytes(NodeListGossip::burst_bytes / 8), {2, 0, {}});
  const Bytes oldest_version(24);
  const Instant start{1h};
  for (std::uint64_t session = 0; session < 10; ++session) {
    gossip.add(session);
    ASSERT_TRUE(gossip.on_version(session, oldest_version));
  }
  EXPECT_EQ(gossip.take_frames(start).size(), 10U + 8U) << "all versions, and one burst of lists";
  EXPECT_TRUE(gossip.take_frames(start).empty());
  ASSERT_TRUE(gossip.on_version(0, oldest_version));
  EXPECT_EQ(gossip.take_frames(gossip.wake_at()).size(), 2U);
  EXPECT_EQ(gossip.wake_at(), Instant::max());
}

TEST_F(LinkGossip, AHomeInUseIsToldTheTimeAgain) {
  world.pass(1min);
  EXPECT_LE(world.at().wall - house.times.at(house.session_with(server)), TimeSync::period_in_use);
  EXPECT_TRUE(server.times.empty());
}

TEST_F(LinkGossip, AHomeAtRestAsksForTheTimeAtOnceAfterASuspend) {
  world.order(house, Rest{true});
  world.pass(1min);
  ASSERT_TRUE(house.times.empty());
  world.clocks_set = 10min;
  world.pass(100ms);
  EXPECT_EQ(house.times.at(house.session_with(server)), world.at().wall);
}

TEST(TimeSync, IgnoresAnAnswerThatIsLateOrOfAnEarlierRound) {
  TimeSync sync;
  const Instant start{1h};
  ASSERT_FALSE(sync.start_round({start, some_day}, false));
  const auto round = sync.start_round({start, some_day + 1s}, false).value().header.correlation;
  const auto body = TimeSync::answer(round, some_day).raw;
  EXPECT_EQ(sync.read_answer(round, body, start + 1s), some_day);
  EXPECT_FALSE(sync.read_answer(round, body, start + 3s));
  EXPECT_FALSE(sync.read_answer(round - 1, body, start));
}

TEST_F(LinkGossip, KeepAlivesComeSoonerAfterAConnectionWasLostAtRest) {
  const auto usual = LinkLimits{}.ping_at_rest;
  EXPECT_LT(usual + 10s, 4min) << "some routers forget a connection after four minutes";
  world.order(device, Rest{true});
  server.reads = false;
  world.pass(usual + 10s);
  server.reads = true;
  world.pass(20s);
  ASSERT_TRUE(!device.downs.empty() && device.is_up(server));
  int pings = 0;
  world.on_bytes = [&](const LinkNode& from, const LinkNode&, Bytes&) {
    pings += &from == &device ? 1 : 0;
  };
  world.pass(2 * usual);
  EXPECT_GE(pings, 4);
}

}  // namespace
}  // namespace hearth::link
