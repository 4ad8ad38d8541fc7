// A home's direct port: the door machine and the home machine, joined as the home's node does it.

#include "actors/home/door_machine.hpp"
#include "actors/library/entries/item_id.hpp"
#include "messages/home/sealed_request.hpp"
#include "tests/support/home_bench.hpp"

#include <gtest/gtest.h>

#include <map>
#include <random>
#include <set>

namespace hearth::home_testing {
namespace {

using namespace std::chrono_literals;

AddressRange range(std::string_view text) {
  return AddressRange::parse(text).value_or(AddressRange());
}

class DirectDoor : public HomeMachineTest {
 public:
  static constexpr std::uint64_t session = 5;

  DirectDoor() {
    come_up();
    scan_one_file();
    set_addresses(false);
    peer_up(gateway, Role::client, session, true);
    ask_addresses();
  }

  void set_addresses(bool allows_internet) {
    const AddressesShown shown{{{PathKind::lan, {"192.168.1.7", 24377}}}};
    obey(bench.step(
        HomeExternal{SetDirectAddresses{shown, {range("192.168.1.7/24")}, allows_internet}}));
  }

  void ask_addresses() {
    obey(bench.step(Delivered{ReplyTo{gateway.id, session, 99}, gateway.id, Role::client, session,
                              pack({}, ShowAddresses{})}));
  }

  void obey(HomeEffects orders) {
    for (auto& command : orders.commands) {
      if (const auto* set = std::get_if<SetDoor>(&command)) {
        note(door.set(*set));
      } else if (const auto* refusal = std::get_if<RefuseDirect>(&command)) {
        note(door.refuse(*refusal));
      } else if (const auto* stream = std::get_if<ServeStream>(&command)) {
        served.push_back(stream->source.path);
        sent[stream->direct] = door.hand_over(stream->direct).value_or(Bytes{});
      } else if (const auto* end = std::get_if<EndStreams>(&command)) {
        ended.push_back(end->client);
      }
    }
  }

  void note(DoorEffects done) {
    for (auto& [id, bytes] : done.sends) {
      sent[id] = std::move(bytes);
    }
    closed.insert(done.closes.begin(), done.closes.end());
    opens.insert(opens.end(), done.opens.begin(), done.opens.end());
  }

  DoorId connect(std::string_view source = "192.168.1.20") {
    note(door.accepted(++last_id, range(source), bench.now));
    return last_id;
  }

  void send(DoorId id, BytesView bytes) {
    while (const auto size = std::min(door.wants(id), bytes.size())) {
      note(door.received(id, bytes.first(size), bench.now));
      bytes = bytes.subspan(size);
    }
  }

  link::DataInitiator park(DoorId id) {
    link::DataInitiator client(key, Role::client);
    send(id, client.first_flight());
    EXPECT_TRUE(client.feed(sent.at(id)).ok());
    send(id, client.park());
    return client;
  }

  /// Returns what the client is told.
  ErrorCode open(std::uint64_t number) {
    const auto id = connect();
    auto client = park(id);
    seal::StreamContext context{secret_of(9), {}, number};
    context.session.fill(session);
    StreamRequest request;
    request.item = item_id_of("/media", "song.mp3");
    request.credit = 1000;
    send(id, client.order(relay::OpenStream{self.id, {}, seal_request(context, request).bytes}));
    for (const auto& each : std::exchange(opens, {})) {
      obey(bench.step(HomeExternal{each}));
    }
    const auto told = client.feed(sent.at(id));
    return told ? ErrorCode::none : told.error().code;
  }

  void wait(Millis time) {
    for (const auto end = bench.now + time; bench.now < end;) {
      bench.now += 1s;
      obey(bench.step(TimerFired{1}));
    }
  }

  seal::DataKey key = seal::data_key(secret_of(9));
  DoorMachine door;
  DoorId last_id = 0;
  std::map<DoorId, Bytes> sent;  ///< The last bytes.
  std::set<DoorId> closed;
  std::vector<OpenDirect> opens;
  std::vector<std::string> served;
  std::vector<NodeId> ended;
};

TEST_F(DirectDoor, ServesAStreamOnceForEachNumber) {
  EXPECT_EQ(open(1), ErrorCode::none);
  EXPECT_EQ(open(1), ErrorCode::stream_number_used);
  EXPECT_EQ(served, std::vector<std::string>{"song.mp3"});
  EXPECT_EQ(closed, std::set<DoorId>{2});
  EXPECT_EQ(door.counts().waiting, 0U);
}

TEST_F(DirectDoor, SendsNothingToAPeerWithoutTheKey) {
  auto wrong = key;
  wrong.psk = secret_of(8);
  send(connect(), link::DataInitiator(wrong, Role::client).first_flight());
  send(connect(), link::DataInitiator(seal::data_key(secret_of(8)), Role::client).first_flight());
  send(connect(), link::DataInitiator(key, Role::home).first_flight());
  for (unsigned seed = 1; seed <= 200; ++seed) {
    std::mt19937 random(seed);
    auto flight = link::DataInitiator(key, Role::client).first_flight();
    flight[random() % flight.size()] ^= static_cast<std::uint8_t>(1 + random() % 255);
    send(connect(), flight);
  }
  EXPECT_TRUE(sent.empty());
  EXPECT_EQ(closed.size(), 203U);
  EXPECT_EQ(door.counts().refused, 203U);
}

TEST_F(DirectDoor, AdmitsOtherNetworksOnlyWhileTheOwnerAllowsIt) {
  EXPECT_TRUE(closed.contains(connect("203.0.113.9")));
  set_addresses(true);
  const auto far = connect("203.0.113.9");
  static_cast<void>(park(far));
  const auto near = connect();
  static_cast<void>(park(near));
  EXPECT_FALSE(closed.contains(far));
  set_addresses(false);
  EXPECT_TRUE(closed.contains(far));
  EXPECT_FALSE(closed.contains(near));
}

TEST_F(DirectDoor, BoundsUnprovenConnectionsAndTheirTime) {
  const auto parked = connect();
  static_cast<void>(park(parked));
  const auto slow = connect();
  for (int i = 0; i < 1000; ++i) {
    connect("192.168.1.66");
  }
  EXPECT_EQ(door.counts().waiting, DoorMachine::unproven_max + 1);
  EXPECT_FALSE(closed.contains(slow));
  EXPECT_EQ(door.next_tick(), bench.now + 3s);
  note(door.tick(bench.now + 3s));
  EXPECT_EQ(door.counts().waiting, 1U);
  EXPECT_FALSE(closed.contains(parked));
  note(door.tick(bench.now + 20min));
  EXPECT_FALSE(door.next_tick());
}

TEST_F(DirectDoor, BoundsTheParkedConnectionsOfAClient) {
  for (int i = 0; i < 10; ++i) {
    static_cast<void>(park(connect()));
  }
  EXPECT_EQ(closed, (std::set<DoorId>{1, 2}));
}

TEST_F(DirectDoor, ARevocationEndsParkedConnectionsAndStreams) {
  ASSERT_EQ(open(1), ErrorCode::none);
  static_cast<void>(park(connect()));
  const auto halfway = connect();
  const auto flight = link::DataInitiator(key, Role::client).first_flight();
  send(halfway, BytesView(flight).first(link::data_prelude_bytes));
  bench.now += 16s;
  effects = bench.step(TimerFired{1});
  tell(book.revoke(gateway, owner).page(3));
  obey(std::move(effects));
  EXPECT_EQ(door.counts().waiting, 0U);
  EXPECT_FALSE(sent.contains(halfway));
  EXPECT_EQ(ended, std::vector{gateway.id});
  EXPECT_TRUE(closed.contains(connect()));
}

TEST_F(DirectDoor, TheEndOfTheOfflineGraceEndsParkedConnectionsAndStreams) {
  ASSERT_EQ(open(1), ErrorCode::none);
  static_cast<void>(park(connect()));
  bench.now += 24h;
  wait(1s);
  EXPECT_TRUE(door.parked_clients().empty());
  EXPECT_NE(std::find(ended.begin(), ended.end(), gateway.id), ended.end());
}

TEST_F(DirectDoor, AStreamOutlivesTheSuperPeers) {
  ASSERT_EQ(open(1), ErrorCode::none);
  obey(bench.step(PeerDown{gateway.id, session}));
  obey(bench.step(PeerDown{super_peer.id, 2}));
  wait(10min);
  EXPECT_TRUE(ended.empty());
}

TEST_F(DirectDoor, AStreamEndsIfAWorkingServiceGivesItsClientNoSession) {
  ASSERT_EQ(open(1), ErrorCode::none);
  static_cast<void>(park(connect()));
  obey(bench.step(PeerDown{gateway.id, session}));
  EXPECT_TRUE(door.parked_clients().empty());
  wait(30s);
  peer_up(gateway, Role::client, session + 1, true);
  wait(1min);
  obey(bench.step(PeerDown{gateway.id, session + 1}));
  wait(39s);
  EXPECT_TRUE(ended.empty());
  wait(1s);
  EXPECT_EQ(ended, std::vector{gateway.id});
}

}  // namespace
}  // namespace hearth::home_testing
