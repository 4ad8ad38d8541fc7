// A home without servers: when it takes sessions from its own network, and from whom.

#include "actors/home/door_machine.hpp"
#include "actors/link/prelude.hpp"
#include "tests/actors/home/home_guests_fixture.hpp"

#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <set>
#include <vector>

namespace hearth::home::guests {
namespace {

using namespace std::chrono_literals;

AddressRange lan_range(std::string_view text) {
  return AddressRange::parse(text).value_or(AddressRange());
}

/// One life of the home on `disk`, with its door. It begins without any server.
class LanHome {
 public:
  LanHome(test::Disk& disk, const HomeMachine::Config& config, const WallClock& clock)
      : bench(disk, config, clock) {
    obey(bench.start());
    const AddressesShown shown{{{PathKind::lan, {"192.168.1.7", 24377}},
                                {PathKind::lan, {"fd00::7", 24377}},
                                {PathKind::mapped, {"203.0.113.7", 24377}}}};
    obey(bench.step(
        HomeExternal{SetDirectAddresses{shown, {lan_range("192.168.1.7/24")}, true, true}}));
  }

  void obey(HomeEffects effects) {
    for (auto& command : effects.commands) {
      if (const auto* set = std::get_if<SetDoor>(&command)) {
        keys = set->keys.size();
        static_cast<void>(door.set(*set));
      } else if (const auto* end = std::get_if<EndStreams>(&command)) {
        ended.insert(end->client);
      }
    }
    for (const auto& order : effects.link) {
      if (const auto* drop = std::get_if<DropPeer>(&order)) {
        dropped.insert(drop->session);
      }
    }
    for (const auto& ask : effects.asks) {
      obey(bench.step(Answered{ask.token, answer(ask.envelope)}));
    }
  }

  void wait(Millis time, Millis tick = 500ms) {
    for (const auto end = bench.now + time; bench.now < end;) {
      bench.now += tick;
      obey(bench.step(TimerFired{1}));
      const auto sent = door.tick(bench.now).beacons;
      beacons.insert(beacons.end(), sent.begin(), sent.end());
    }
  }

  std::uint64_t peer_up(const seal::Identity& who, Role role, bool tunnelled = false) {
    PeerInfo peer{who.id, role, who.keys, ++last_, tunnelled, test::noon, {}, secret_of(9)};
    peer.handshake_hash.fill(static_cast<std::uint8_t>(last_));
    obey(bench.step(PeerUp{peer}));
    return peer.session;
  }

  /// Whether the home machine keeps a session that did not come through a tunnel.
  bool lets_in(const seal::Identity& who) { return !dropped.contains(peer_up(who, Role::client)); }

  /// Whether the door passes a connection from `source` on to the link.
  bool door_passes(std::string_view source = "192.168.1.20") {
    const auto id = ++last_;
    static_cast<void>(door.accepted(id, lan_range(source), bench.now));
    const auto prelude = link::encode(link::Prelude{});
    for (std::size_t at = 0; door.wants(id) > 0; ++at) {
      const auto done = door.received(id, BytesView(prelude).subspan(at, 1), bench.now);
      EXPECT_TRUE(done.sends.empty());
      if (!done.sessions.empty()) {
        EXPECT_EQ(done.sessions.at(0).second, Bytes(prelude.begin(), prelude.begin() + at + 1));
        return true;
      }
    }
    return false;
  }

  test::MachineBench<HomeMachine> bench;
  DoorMachine door;
  std::function<Result<Envelope>(const Envelope&)> answer;
  std::vector<Beacon> beacons;
  std::set<std::uint64_t> dropped;
  std::set<NodeId> ended;
  std::size_t keys = 0;

 private:
  std::uint64_t last_ = 100;
};

class LanSessions : public HomeGuests {
 public:
  void restart() {
    home = std::make_unique<LanHome>(disk, config, clock);
    home->answer = [this](const Envelope& question) { return answer_to(question); };
  }
  void restart_offline() {
    restart();
    home->wait(3s);
  }
  void servers_return() const {
    home->peer_up(directory_node, Role::directory);
    home->peer_up(super_peer, Role::super_peer);
    home->wait(500ms);
  }

  std::unique_ptr<LanHome> home;
};

TEST_F(LanSessions, AHomeWithItsServersIsQuietAndTakesNone) {
  restart();
  home->wait(1s);
  servers_return();
  const auto batches = disk.log.last_batch();
  home->wait(30s);
  EXPECT_FALSE(home->door_passes());
  home->wait(10min);  // It is dormant by then, and its door lets a gateway knock.
  EXPECT_TRUE(home->beacons.empty());
  EXPECT_EQ(disk.log.last_batch(), batches);
  EXPECT_FALSE(home->lets_in(owner)) << "it would be a way round a suspension";
}

TEST_F(LanSessions, WithoutServersItAnnouncesItselfAndTakesThemFromItsSubnetsOnly) {
  restart_offline();
  home->beacons.clear();
  home->wait(10s);
  const auto beacon = make_beacon(attic.keys.exchange, {"192.168.1.7", 24377});
  EXPECT_EQ(home->beacons, std::vector(10, beacon));
  EXPECT_TRUE(home->door_passes());
  EXPECT_TRUE(home->lets_in(owner));
  EXPECT_EQ(home->keys, 1U) << "its streams need not ask for addresses first";
  EXPECT_FALSE(home->door_passes("203.0.113.9")) << "although streams may come from there";
}

TEST_F(LanSessions, ASuperPeerWithoutAnAnsweringDirectoryIsNotEnough) {
  restart();
  home->peer_up(super_peer, Role::super_peer);
  home->wait(3s);
  EXPECT_TRUE(home->lets_in(owner));
  home->answer = [](const Envelope&) { return Error{ErrorCode::timed_out, {}}; };
  home->peer_up(directory_node, Role::directory);
  home->wait(1min);
  EXPECT_TRUE(home->dropped.empty());
  EXPECT_TRUE(home->door_passes());
}

TEST_F(LanSessions, StrangersAndRevokedDevicesStayOut) {
  const auto laptop = identity_of(40);
  book.enrol(laptop, DeviceKind::gateway, owner).revoke(laptop, owner);
  pass();
  restart_offline();
  EXPECT_FALSE(home->lets_in(laptop));
  EXPECT_FALSE(home->lets_in(guest_phone));
  EXPECT_EQ(home->keys, 0U);
}

TEST_F(LanSessions, ARevocationThatADeviceHandsOverEndsASession) {
  const auto laptop = identity_of(40);
  book.enrol(laptop, DeviceKind::gateway, owner);
  pass();
  restart_offline();
  const auto session = home->peer_up(laptop, Role::client);
  ASSERT_TRUE(home->lets_in(owner));
  const HandEvents handed{{book.revoke(laptop, owner).events().back()}};
  ASSERT_TRUE(home->bench.ask(owner.id, Role::client, pack({}, handed)));
  home->obey(std::move(home->bench.effects));
  EXPECT_EQ(home->dropped, std::set{session});
  EXPECT_EQ(home->ended, std::set{laptop.id});
}

TEST_F(LanSessions, AShareThatExpiresNeedsTheServicesTime) {
  grant({}, (test::noon + 24h).time_since_epoch().count());
  restart_offline();
  EXPECT_FALSE(home->lets_in(guest_phone));
  grant({});
  restart_offline();
  EXPECT_TRUE(home->lets_in(guest_phone));
}

TEST_F(LanSessions, WhenTheServersReturnASessionThatGetsNoTunnelEnds) {
  restart_offline();
  const auto session = home->peer_up(owner, Role::client);
  servers_return();
  home->beacons.clear();
  EXPECT_FALSE(home->door_passes());
  home->wait(LanAdmission::close_after - 1s);
  EXPECT_TRUE(home->dropped.empty());
  home->wait(1s);
  EXPECT_EQ(home->dropped, std::set{session});
  EXPECT_TRUE(home->ended.empty()) << "streams have their own lease";
  EXPECT_TRUE(home->beacons.empty());
}

TEST_F(LanSessions, RestartsDoNotRenewTheGraceButADirectoryDoes) {
  for (int life = 0; life < 2; ++life) {
    restart();
    home->wait(10h, 1min);
  }
  restart();
  home->wait(3h + 50min, 1min);
  const auto session = home->peer_up(owner, Role::client);
  EXPECT_TRUE(home->dropped.empty());
  home->wait(15min, 1min);
  EXPECT_EQ(home->dropped, std::set{session});
  EXPECT_EQ(home->ended, std::set{owner.id});

  const auto batches = disk.log.last_batch();
  restart_offline();
  home->wait(1h, 1min);
  EXPECT_FALSE(home->lets_in(owner));
  EXPECT_TRUE(home->beacons.empty());
  EXPECT_EQ(disk.log.last_batch(), batches);

  servers_return();
  restart_offline();
  EXPECT_TRUE(home->lets_in(owner));
}

TEST_F(LanSessions, ARestoredHomeTakesNone) {
  disk.write(await_directory_after_restore());
  restart_offline();
  EXPECT_TRUE(home->beacons.empty());
  EXPECT_FALSE(home->lets_in(owner));
}

TEST_F(LanSessions, ConnectionsThatSayNothingAreBounded) {
  restart_offline();
  for (DoorId id = 1000; id < 2000; ++id) {
    static_cast<void>(home->door.accepted(id, lan_range("192.168.1.66"), home->bench.now));
  }
  EXPECT_EQ(home->door.counts().waiting, DoorMachine::unproven_max);
  EXPECT_TRUE(home->door_passes());
  home->wait(DoorMachine::proof_patience);
  EXPECT_EQ(home->door.counts().waiting, 0U);
}

}  // namespace
}  // namespace hearth::home::guests
