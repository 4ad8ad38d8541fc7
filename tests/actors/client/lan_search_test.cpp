// A client finds its home without servers, and returns to a tunnel when they are back.

#include "messages/home/library_question.hpp"
#include "tests/support/client_bench.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace hearth::client::testing {
namespace {

const seal::Endpoint attic_address{"192.168.1.7", 24377};
const seal::Endpoint moved_address{"192.168.1.8", 40000};

std::vector<AddressRange> subnets_of(std::string_view text = "192.168.1.20/24") {
  return {AddressRange::parse(text).value()};
}

PeerUp home_at(const std::string& source, std::uint64_t session) {
  PeerInfo peer{attic.id, Role::home, attic.keys, session, source.empty(), {}, {}, secret_of(7)};
  peer.source = source;
  peer.features = link::feature_floor;
  return {peer};
}

std::vector<seal::Endpoint> homes_dialled(const std::vector<LinkOrder>& orders) {
  std::vector<seal::Endpoint> dialled;
  for (const auto& order : orders) {
    if (const auto* dial = std::get_if<DialHome>(&order)) {
      EXPECT_EQ(dial->keys, attic.keys);
      dialled.push_back(dial->endpoint);
    }
  }
  return dialled;
}

class LanSearchTest : public ClientBench {
 protected:
  void hear(const seal::Endpoint& endpoint, const seal::Identity& from = attic) {
    ask_ui(0, LanSeen{subnets_of(), home::make_beacon(from.keys.exchange, endpoint)});
  }

  void lose_the_servers() {
    take(bench.step(PeerDown{attic.id, 4}));
    take(bench.step(PeerDown{relay_a.id, 2}));
    take(bench.step(PeerDown{relay_b.id, 3}));
    take(bench.step(PeerDown{directory_node.id, 1}));
  }

  /// Where the next life of the client dials while a question waits for 4 s.
  std::vector<seal::Endpoint> guesses_after_restart(std::vector<AddressRange> subnets) {
    test::MachineBench<ClientMachine> again{disk, ClientMachine::Config{self.id, "eu", nodes()}};
    orders.clear();
    take(again.start());
    take(again.step(UiQuestion{0, LanSeen{std::move(subnets)}}));
    again.now += 1min;
    take(again.step(TimerFired{1}));
    EXPECT_TRUE(homes_dialled(orders).empty()) << "nobody asks";
    auto effects = again.step(UiQuestion{1, AskHome{attic.id, home::ShowScan{}}});
    for (const auto end = again.now + 4s; again.now + effects.timers.at(0).after < end;) {
      again.now += effects.timers.at(0).after;
      effects = again.step(TimerFired{1});
      orders.insert(orders.end(), effects.link.begin(), effects.link.end());
      if (effects.timers.empty()) {
        break;
      }
    }
    return homes_dialled(orders);
  }
};

TEST(Beacon, HasTheseBytes) {
  const auto beacon = home::make_beacon(ExchangeKey{{1, 2, 3}}, attic_address);
  EXPECT_EQ(to_hex(beacon.bytes),
            "484c414e0100395f38a703c9e43d8533752f4356a6829c76f9e66a5a5f37f95fafd6d29f3c069f81");
  EXPECT_EQ(home::read_beacon(ExchangeKey{{1, 2, 3}}, beacon), attic_address);
}

TEST(Beacon, MeansNothingWhenChangedOrFromAnotherAddress) {
  const auto beacon = home::make_beacon(attic.keys.exchange, attic_address);
  for (std::size_t at = 0; at < beacon.bytes.size(); ++at) {
    auto changed = beacon;
    changed.bytes[at] ^= 1U;
    EXPECT_FALSE(home::read_beacon(attic.keys.exchange, changed)) << at;
    changed.bytes.resize(at);
    EXPECT_FALSE(home::read_beacon(attic.keys.exchange, changed)) << at;
  }
  EXPECT_FALSE(home::read_beacon(attic.keys.exchange, {"192.168.1.66", beacon.bytes}));
}

TEST_F(LanSearchTest, DialsOnlyItsOwnHomeInItsOwnSubnetAndOnlyWithoutASession) {
  open_session();
  hear(attic_address);
  lose_the_servers();
  hear(attic_address, cellar);
  hear({"10.0.0.7", 24377});
  hear({"192.168.1.7", 22});
  EXPECT_TRUE(homes_dialled(orders).empty());
  for (int i = 0; i < 100; ++i) {
    hear(attic_address);
  }
  tick(LanSearch::dial_pause);
  hear(moved_address);
  EXPECT_EQ(homes_dialled(orders), (std::vector{attic_address, moved_address}));
}

TEST_F(LanSearchTest, AnswersAndPlansStreamsWithoutATicket) {
  open_session();
  lose_the_servers();
  tick(24h);
  ask_ui(1, PlanStream{attic.id, {}});
  hear(moved_address);
  take(bench.step(home_at(moved_address.host, 9)));
  ASSERT_NE(answer_to(1), nullptr);
  const auto& plan = std::get<StreamPlan>(answer_to(1)->value());
  EXPECT_EQ(plan.data, std::vector{moved_address});
  EXPECT_EQ(plan.route.direct, (home::DirectAddress{home::PathKind::lan, moved_address}));
  EXPECT_EQ(plan.data_key.name, seal::data_key(secret_of(7)).name);
  EXPECT_TRUE(plan.ticket.empty());

  ask_ui(2, ShowHomes{});
  answer(home::DescribeHome::kind, home::HomeDescribed{});
  ASSERT_NE(answer_to(2), nullptr);
  EXPECT_TRUE(std::get<HomesView>(answer_to(2)->value()).homes.at(0).online);
}

TEST_F(LanSearchTest, ATunnelTakesOverWhenTheServersReturn) {
  open_session();
  lose_the_servers();
  hear(attic_address);
  take(bench.step(home_at(attic_address.host, 9)));
  asks.clear();
  peer_up(relay_a, Role::super_peer, 10, false);
  tick(3s);
  answer(relay::OpenTunnel::kind, Accepted{});
  EXPECT_EQ(last_order<AttachTunnel>().value().via_session, 10U);
  EXPECT_FALSE(last_order<DropPeer>()) << "the old session serves until the new one is proven";
  take(bench.step(PeerDown{attic.id, 9}));
  take(bench.step(home_at({}, 11)));
  ask_ui(1, PlanStream{attic.id, {}});
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_EQ(std::get<StreamPlan>(answer_to(1)->value()).route.super_peer, relay_a.id);
}

TEST_F(LanSearchTest, TriesTheLastAddressWhileSomebodyWaits) {
  open_session();
  take(bench.step(home_at({}, 5)));
  const auto tell_addresses = [this](std::uint64_t id) {
    ask_ui(id, AskAddresses{attic.id});
    answer(home::ShowAddresses::kind,
           home::AddressesShown{
               {{home::PathKind::lan, {"10.0.0.7", 24377}}, {home::PathKind::lan, attic_address}}});
  };
  const auto batches = disk.log.last_batch();
  tell_addresses(1);
  EXPECT_EQ(disk.log.last_batch(), batches) << "a node that names no subnets has turned it off";
  ask_ui(0, LanSeen{subnets_of()});
  tell_addresses(2);
  tell_addresses(3);
  EXPECT_EQ(disk.log.last_batch(), batches + 1);

  EXPECT_EQ(guesses_after_restart(subnets_of()), std::vector(2, attic_address));
  EXPECT_TRUE(guesses_after_restart(subnets_of("172.16.0.9/16")).empty());
}

}  // namespace
}  // namespace hearth::client::testing
