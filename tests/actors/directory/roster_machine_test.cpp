#include "actors/fleet/roster_machine.hpp"

#include "messages/envelope/codec.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <random>

namespace hearth::fleet::roster_machine_test {
namespace {

using namespace std::chrono_literals;

seal::Identity numbered(unsigned number) {
  const auto low = static_cast<std::uint8_t>(number);
  const auto high = static_cast<std::uint8_t>(number >> 8U);
  return seal::Identity::from_secrets(seal::SecretKey({1, low, high}), seal::SecretKey({2, low}));
}

const auto first = numbered(1);
const auto second = numbered(2);
const auto relay = numbered(3);
const auto an_edge = numbered(4);
const auto stranger = numbered(5);
const edge::EdgeService service{"homes.test", 443};
const WallTime today(Millis{1'800'000'000'000});

seal::NodeList listed() {
  seal::NodeList list;
  list.nodes.push_back({first.keys, Role::directory, "eu", {{"first", 1}}, {}});
  list.nodes.push_back({second.keys, Role::directory, "us", {{"second", 1}}, {}});
  list.nodes.push_back({relay.keys, Role::super_peer, "eu", {{"relay", 1}}, {{"relay", 2}}});
  return list;
}

/// One server's machine, with what its node knows and what it was last shown.
struct Server {
  Server(const seal::Identity& keys, Role own_role)
      : id(keys.id), role(own_role), machine(id, listed(), {}) {}

  RosterMachine::Effects take(RosterMachine::Effects out) {
    state = out.commands.empty() ? state : out.commands.back();
    return out;
  }
  void look() { take(machine.step(facts, Instant{})); }
  RosterMachine::Effects connect(const Server& directory) {
    look();
    PeerUp up;
    up.peer.node = directory.id;
    up.peer.role = Role::directory;
    return take(machine.step(up, Instant{}));
  }
  /// Returns the directory's answer.
  ServerReported report_to(Server& directory) {
    const auto ask = connect(directory).asks.at(0);
    const Delivered request{ReplyTo{id, 0, 1}, id, role, 0, ask.envelope};
    const auto answer = directory.take(directory.machine.step(request, Instant{})).replies.at(0);
    take(machine.step(Answered{ask.token, answer.answer}, Instant{}));
    return unpack<ServerReported>(answer.answer.value()).value();
  }

  NodeId id;
  Role role;
  RosterMachine machine;
  RosterFacts facts{today};
  RosterState state;
};

class Roster : public ::testing::Test {
 public:
  /// The edge was connected to `one`, with a permit of the other directory, and has gone.
  Roster() {
    one.facts.accepted = {{second.id, an_edge.id, service}};
    one.look();
    one.facts.accepted.clear();
    one.look();
  }

  void order(const Bytes& permit) {
    one.facts.signed_anew = {{an_edge.id, permit}};
    one.look();
  }

  Server one{first, Role::directory};
  Server other{second, Role::directory};
  Server edge{an_edge, Role::client};
  Bytes renewed = seal::sign_edge_permit(an_edge.id, service, first);
};

TEST_F(Roster, RemembersAnEdgeThatIsOffForAMonthAndNotForEver) {
  one.facts.now += std::chrono::days(31);
  one.look();
  EXPECT_EQ(one.state.edges.at(an_edge.id).issuer, second.id);
  one.facts.now += std::chrono::days(15);
  one.look();
  EXPECT_TRUE(one.state.edges.empty());
}

TEST_F(Roster, ForgetsAnEdgeThatHasLeftOnPurposeUntilItReturns) {
  const std::vector<seal::EdgePermit> connected{{second.id, an_edge.id, service}};
  one.facts.accepted = connected;
  one.look();
  edge.facts.own.load.is_leaving = true;
  edge.report_to(one);
  one.look();
  EXPECT_FALSE(one.state.edges.at(an_edge.id).is_forgotten);
  one.facts.accepted.clear();
  one.look();
  EXPECT_TRUE(one.state.edges.at(an_edge.id).is_forgotten);
  one.facts.accepted = connected;
  one.look();
  one.facts.accepted.clear();
  one.look();
  EXPECT_FALSE(one.state.edges.at(an_edge.id).is_forgotten) << "this time it has crashed";
}

TEST_F(Roster, KeepsTheLatestLoadOfAServer) {
  Server super_peer{relay, Role::super_peer};
  super_peer.report_to(one);
  super_peer.facts.own.load = {.is_draining = true,
                               .fails_users = true,
                               .release = "0.8.0",
                               .host = "a",
                               .keeps_restarting = true};
  super_peer.report_to(one);
  EXPECT_EQ(one.state.loads.at(relay.id), super_peer.facts.own.load);
}

TEST_F(Roster, ANewDirectoryLearnsTheEdgesFromTheOthers) {
  other.report_to(one);
  EXPECT_EQ(other.state.edges, one.state.edges);
}

TEST_F(Roster, HandsOverNoPermitUntilTheOperatorHasSignedOne) {
  EXPECT_EQ(edge.report_to(one), ServerReported{});
  order(renewed);
  edge.report_to(one);
  EXPECT_EQ(edge.state.permit, renewed);
}

TEST_F(Roster, AnEdgeIgnoresAPermitThatServersWouldRefuse) {
  for (const auto& wrong : {seal::sign_edge_permit(an_edge.id, service, stranger),
                            seal::sign_edge_permit(stranger.id, service, first)}) {
    order(wrong);
    edge.report_to(one);
    EXPECT_TRUE(edge.state.permit.empty());
  }
}

TEST_F(Roster, AnEdgeThatIsForgottenElsewhereGetsNoPermitThatStillWaits) {
  other.report_to(one);
  other.facts.signed_anew = {{an_edge.id, {}}};
  other.look();
  order(renewed);
  one.facts.now += 1s;
  one.report_to(other);
  EXPECT_EQ(edge.report_to(one), ServerReported{});
}

TEST_F(Roster, AStrangerLearnsNothingAndLeavesNoTrace) {
  order(renewed);
  const auto before = one.state;
  Server caller(stranger, Role::client);
  caller.facts.own = {"the disk is full", true};
  EXPECT_EQ(caller.report_to(one), ServerReported{});
  EXPECT_EQ(one.state, before);
}

TEST_F(Roster, AnEdgeWithATokenNeedsNoOperator) {
  edge.facts.own.has_join_token = true;
  edge.report_to(one);
  EXPECT_TRUE(one.state.edges.at(an_edge.id).renews_itself);
}

TEST_F(Roster, ShowsAFullDiskUntilItHasRoomOrItsServerLeaves) {
  Server super_peer(relay, Role::super_peer);
  for (auto* each : {&super_peer, &edge}) {
    each->facts.own.disk_problem = "full";
    each->report_to(one);
    EXPECT_EQ(one.state.disk_problems.at(each->id), "full");
  }
  edge.facts.own.disk_problem.clear();
  edge.report_to(one);
  one.take(one.machine.step(PeerDown{relay.id, 0}, Instant{}));
  EXPECT_TRUE(one.state.disk_problems.empty());
}

TEST_F(Roster, ShowsTheLoadOfASuperPeerUntilItLeaves) {
  Server super_peer(relay, Role::super_peer);
  super_peer.facts.own.load = {.homes = 7, .streams = 2};
  super_peer.report_to(one);
  EXPECT_EQ(one.state.loads.at(relay.id), super_peer.facts.own.load);
  one.take(one.machine.step(PeerDown{relay.id, 0}, Instant{}));
  EXPECT_FALSE(one.state.loads.contains(relay.id));
}

TEST_F(Roster, RemembersTheRegionOfAnEdgeThatHasLeft) {
  edge.facts.own.load.region = "ap";
  edge.report_to(one);
  one.take(one.machine.step(PeerDown{an_edge.id, 0}, Instant{}));
  one.look();
  EXPECT_EQ(one.state.loads.at(an_edge.id).region, "ap");
}

TEST_F(Roster, ReportsAChangedLoadAtOnceButNotAllTheTime) {
  Server super_peer(relay, Role::super_peer);
  super_peer.report_to(one);
  const auto reports = [&super_peer](std::uint32_t streams, Millis at) {
    super_peer.facts.own.load.streams = streams;
    return super_peer.machine.step(super_peer.facts, Instant{} + at).asks.size();
  };
  EXPECT_EQ(reports(1, 500ms), 1U);
  EXPECT_EQ(reports(2, 1000ms), 0U);
  EXPECT_EQ(reports(2, 1500ms), 1U);
  EXPECT_EQ(reports(2, 3000ms), 0U);
}

TEST_F(Roster, NothingThatAnotherDirectorySaysHidesAConnectedEdgeOrExceedsTheBound) {
  one.facts.accepted = {{second.id, an_edge.id, service}};
  std::mt19937 random(1);
  for (int round = 0; round < 20; ++round) {
    one.facts.now += 1s;
    one.look();
    ServerReported lies;
    while (lies.known.edges.size() < known_edges_max) {
      NodeId made_up;
      made_up.bytes = {static_cast<std::uint8_t>(random()), static_cast<std::uint8_t>(random())};
      lies.known.edges.push_back({random() % 8 == 0 ? an_edge.id : made_up,
                                  random() % 2 == 0 ? second.id : stranger.id,
                                  {random() % 4 == 0 ? "" : "homes.test", 443},
                                  seconds_since_1970(today) - 100 + random() % 200,
                                  random() % 2 == 0,
                                  random() % 2 == 0});
    }
    Header header;
    header.from = {second.id, RosterMachine::name};
    header.to = {first.id, RosterMachine::name};
    one.take(one.machine.step(Answered{1, pack(header, lies)}, Instant{}));
    EXPECT_LE(one.state.edges.size(), known_edges_max);
    EXPECT_TRUE(std::ranges::all_of(edges_of(one.state).edges, is_valid));
    EXPECT_EQ(one.state.edges.at(an_edge.id).issuer, second.id);
    EXPECT_FALSE(one.state.edges.at(an_edge.id).is_forgotten);
  }
}

}  // namespace
}  // namespace hearth::fleet::roster_machine_test
