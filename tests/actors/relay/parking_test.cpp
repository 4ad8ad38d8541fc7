// The parts of parking that need no network: frames, numbers, wishes and permissions.

#include "actors/home/home_parking.hpp"
#include "actors/link/data_preface.hpp"
#include "actors/link/parking_policy.hpp"
#include "messages/home/list_messages.hpp"
#include "messages/home/trust_messages.hpp"
#include "messages/link/frame.hpp"
#include "tests/support/relay_fixture.hpp"

#include <set>

namespace hearth::test {
namespace {

using namespace std::chrono_literals;
using hearth::testing::secret_of;
using link::ParkingPolicy;

link::DataPlace place_of(std::uint8_t number) {
  return {{{"relay", number}}, seal::data_key(secret_of(number))};
}

constexpr Instant start{1h};
const NodeId someone{{1}};

Result<Bytes> feed(link::DataResponder& responder, BytesView bytes) {
  const auto key = place_of(1).key;
  Result<Bytes> answer = Bytes{};
  while (answer && !bytes.empty()) {
    const auto part = bytes.first(std::min(bytes.size(), responder.wants()));
    answer = responder.feed(part, [&key](Role, const auto&) { return &key; });
    bytes = bytes.subspan(part.size());
  }
  return answer;
}

struct Handshake {
  explicit Handshake(Role role) : initiator(place_of(1).key, role) {
    EXPECT_TRUE(initiator.feed(feed(responder, initiator.first_flight()).value()).value().empty());
  }
  link::DataInitiator initiator;
  link::DataResponder responder;
};

TEST(ParkFrame, IsTwentyBytesAndIsFollowedByTheOrder) {
  Handshake sides(Role::client);
  const auto frame = sides.initiator.park();
  EXPECT_EQ(Bytes(frame.begin(), frame.begin() + 4), (Bytes{16, 0, 0, 0}));
  EXPECT_EQ(frame.size(), 20U);
  EXPECT_TRUE(feed(sides.responder, frame).value().empty());
  EXPECT_TRUE(sides.responder.parked() && !sides.responder.order() && !sides.initiator.done());
  const relay::OpenStream open{someone, Bytes{1}, Bytes{2}};
  ASSERT_TRUE(feed(sides.responder, sides.initiator.order(open)).ok());
  EXPECT_EQ(sides.responder.order(), link::DataOrder(open));
  ASSERT_TRUE(sides.initiator.feed(sides.responder.status(ErrorCode::none)).ok());
  EXPECT_TRUE(sides.initiator.done());
}

TEST(ParkFrame, CannotBeReplayed) {
  Handshake sides(Role::home);
  link::DataResponder second;
  ASSERT_TRUE(feed(second, sides.initiator.first_flight()).ok());
  EXPECT_EQ(feed(second, sides.initiator.park()).error().code, ErrorCode::decryption_failed);
  EXPECT_FALSE(second.parked());
}

TEST(ParkFrame, IsRefusedTheSecondTime) {
  Handshake sides(Role::home);
  ASSERT_TRUE(feed(sides.responder, sides.initiator.park()).ok());
  EXPECT_EQ(feed(sides.responder, sides.initiator.park()).error().code,
            ErrorCode::message_malformed);
}

TEST(DeclinePair, IsEightBytesOfAHome) {
  Handshake sides(Role::home);
  const auto frame = sides.initiator.order(link::DeclinePair{77});
  EXPECT_EQ(frame.size(), 4U + 8 + 16);
  ASSERT_TRUE(feed(sides.responder, frame).ok());
  EXPECT_EQ(sides.responder.order(), link::DataOrder(link::DeclinePair{77}));
}

/// At the places 1 and 2.
std::pair<int, int> targets(const ParkingPolicy& policy, Millis after) {
  auto all = policy.targets(start + after);
  return {all[link::id_of(place_of(1))].count, all[link::id_of(place_of(2))].count};
}

TEST(ParkingPolicy, HasAHomeParkAtBothSuperPeersWhileItIsUsed) {
  ParkingPolicy policy(Role::home, 1);
  policy.want({someone, {place_of(1), place_of(2)}, true}, start);
  policy.want({NodeId{{2}}, {place_of(1), place_of(2)}, true}, start);
  EXPECT_EQ(targets(policy, 0s), std::pair(2, 1));
  EXPECT_EQ(policy.next_change(start), start + ParkingPolicy::use_lasts);
  EXPECT_EQ(targets(policy, ParkingPolicy::use_lasts), std::pair(0, 0));
}

TEST(ParkingPolicy, HasAClientParkAtItsStandbyOnlyAroundStreams) {
  ParkingPolicy policy(Role::client, 1);
  policy.want({someone, {place_of(1), place_of(2)}, true}, start);
  EXPECT_EQ(targets(policy, 0s), std::pair(2, 0));
  policy.stream_began(someone, link::id_of(place_of(1)), start);
  EXPECT_EQ(targets(policy, 2h), std::pair(2, 1));
  policy.stream_ended(someone, start + 2h);
  EXPECT_EQ(targets(policy, 2h + 1s), std::pair(2, 1));
  EXPECT_EQ(targets(policy, 2h + 1min), std::pair(2, 0));
}

TEST(ParkingPolicy, FollowsStreamsToTheStandby) {
  ParkingPolicy policy(Role::client, 1);
  policy.want({someone, {place_of(1), place_of(2)}}, start);
  policy.stream_began(someone, link::id_of(place_of(2)), start);
  policy.stream_began(someone, link::id_of(place_of(2)), start + 1s);
  EXPECT_EQ(targets(policy, 1s), std::pair(2, 4));
  policy.want({someone, {}}, start + 1s);
  EXPECT_EQ(targets(policy, 1s), std::pair(0, 0));
}

TEST(ParkingPolicy, SpreadsLifetimes) {
  ParkingPolicy policy(Role::home, 1);
  std::set<Millis> lives;
  for (int i = 0; i < 100; ++i) {
    lives.insert(policy.draw_life());
  }
  EXPECT_TRUE(*lives.begin() >= 13min && *lives.begin() < 14min);
  EXPECT_TRUE(*lives.rbegin() > 16min && *lives.rbegin() <= 17min);
}

TEST(HomeParking, TakesBrowsingForUseAndUpkeepForNone) {
  home::HomeParking parking;
  PeerInfo session;
  session.node = someone;
  const home::HomeParking::SuperPeers around{{NodeId{{8}}, place_of(1)},
                                             {NodeId{{9}}, place_of(2)}};
  parking.offered(someone, NodeId{{9}});
  const auto first = parking.changes({session}, around, start).at(0);
  EXPECT_EQ(first.places, (std::vector{place_of(2), place_of(1)}));
  EXPECT_FALSE(first.is_use);
  for (const auto kind :
       {home::RenewTicket::kind, home::DescribeHome::kind, home::ShowScan::kind}) {
    parking.asked(someone, kind);
    EXPECT_TRUE(parking.changes({session}, around, start).empty());
  }
  parking.asked(someone, home::BrowseItems::kind);
  EXPECT_TRUE(parking.changes({session}, around, start).at(0).is_use);
  parking.asked(someone, home::BrowseItems::kind);
  EXPECT_TRUE(parking.changes({session}, around, start + 1s).empty());
  EXPECT_TRUE(parking.changes({}, around, start + 1s).at(0).places.empty());
}

class ParkingPermission : public RelayTest {
 public:
  using Told = std::vector<std::pair<NodeId, bool>>;

  static Told told(const Effects& effects) {
    Told all;
    for (const auto& order : only<relay::AllowParking>(effects.commands)) {
      all.emplace_back(order.peer, order.is_allowed);
    }
    return all;
  }
  template <class Message>
  Effects send(const seal::Identity& from, Role role, const Message& message) {
    return bench->step(
        Delivered{ReplyTo{from.id, 1, 7}, from.id, role, 1, envelope(from, message)});
  }
  void SetUp() override {
    boot();
    for (const auto& info : {peer(home, Role::home), peer(client, Role::client)}) {
      EXPECT_EQ(told(bench->step(PeerUp{info})), Told{}) << "a session alone earns no place";
    }
    EXPECT_EQ(told(send(home, Role::home, relay::AttachHome{certificate(directory, home.keys)})),
              (Told{{home.id, true}}));
    EXPECT_EQ(told(send(client, Role::client, relay::PresentTicket{home.id, ticket()})),
              (Told{{client.id, true}}));
  }
};

TEST_F(ParkingPermission, EndsWithAClientsTicket) {
  pass(limits::ticket_life + 1s);
  EXPECT_EQ(told(bench->step(TimerFired{1})), (Told{{client.id, false}}));
}

TEST_F(ParkingPermission, EndsWhenTheHomeRefusesTheClientThoughItsTicketHolds) {
  const auto offer = send(client, Role::client, relay::OpenTunnel{home.id, 1, ticket()}).asks.at(0);
  EXPECT_EQ(told(bench->step(Answered{offer.token, Error{ErrorCode::not_allowed, ""}})),
            (Told{{client.id, false}}));
  EXPECT_EQ(told(send(client, Role::client, relay::PresentTicket{home.id, ticket()})), Told{});
}

TEST_F(ParkingPermission, EndsForAllWithADrainAndReturnsAfterIt) {
  for (const bool drains : {true, false}) {
    const auto all = told(bench->step(relay::RelayExternal(relay::DrainAsked{1, drains})));
    EXPECT_EQ(std::set(all.begin(), all.end()),
              (std::set{std::pair(home.id, !drains), std::pair(client.id, !drains)}));
  }
}

}  // namespace
}  // namespace hearth::test
