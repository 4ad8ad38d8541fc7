#include "tests/support/parking_world.hpp"

#include <random>

namespace hearth::test {
namespace {

using namespace std::chrono_literals;

/// From the client to the home and back.
constexpr Millis round_trip = 4 * ParkingWorld::leg;

TEST(DataPool, DialsBothLegsAndParksNothingWithoutAWish) {
  ParkingWorld world;
  EXPECT_EQ(world.stream().value(), 3 * round_trip);
  world.pass(1s);
  EXPECT_EQ(world.engine.counts().parked, 0U);
  EXPECT_EQ(world.client.dials, 1U);
}

TEST(DataPool, OpensInOneRoundTripHoweverQuicklyStreamsFollow) {
  ParkingWorld world;
  world.warm();
  EXPECT_EQ(world.engine.counts().parked, 4U);
  for (int seek = 0; seek < 20; ++seek) {
    ASSERT_EQ(world.stream().value(), round_trip) << seek;
  }
  world.pass(1s);
  EXPECT_EQ(world.engine.parked_by(world.home.id), 4U);
  EXPECT_EQ(world.client.pool->counts().hits, 20U);
  world.pass(10s);
  EXPECT_EQ(world.engine.parked_by(world.home.id), 2U);
}

TEST(DataPool, ParksNothingForASessionThatNobodyUses) {
  ParkingWorld world;
  world.want(world.home, false);
  world.pass(1min);
  EXPECT_EQ(world.home.dials, 0U);
  EXPECT_FALSE(world.home.pool->next_tick());
}

TEST(DataPool, LetsGoWhenTheUseOrTheSessionEnds) {
  ParkingWorld world;
  world.warm();
  world.end_session(world.client);
  world.pass(1s);
  EXPECT_EQ(world.engine.counts().connections, 2U);
  world.pass(link::ParkingPolicy::use_lasts);
  EXPECT_EQ(world.engine.counts().connections, 0U);
}

TEST(DataPool, ReplacesConnectionsBeforeTheSuperPeerWouldWhileAStreamIsOpen) {
  ParkingWorld world;
  world.warm();
  world.open();
  world.pass(12min);
  EXPECT_EQ(world.client.dials, 3U);
  world.pass(6min);
  EXPECT_EQ(world.client.dials, 5U);
  EXPECT_EQ(world.engine.parked_by(world.client.id), 2U);
}

TEST(DataPool, RepeatsAClientsOrderThatWasLostOnAParkedConnection) {
  for (const bool resets : {false, true}) {
    ParkingWorld world;
    world.warm();
    world.lose_connections(world.client, resets);
    EXPECT_LE(world.stream().value(), resets ? 2 * round_trip : 4 * round_trip);
    EXPECT_EQ(world.client.pool->counts().dead, 1U);
    EXPECT_EQ(world.joins, 1U);
    world.pass(1s);
    EXPECT_EQ(world.stream().value(), round_trip) << "the other dead one is not tried";
  }
}

TEST(DataPool, DeclinesThePairWhenAHomesOrderWasLost) {
  for (const bool resets : {false, true}) {
    ParkingWorld world;
    world.warm();
    world.lose_connections(world.home, resets);
    const auto began = world.now;
    EXPECT_EQ(world.stream().error().code, ErrorCode::unreachable);
    EXPECT_LE(world.now - began, 4 * round_trip);
    EXPECT_EQ(world.stream().value(), round_trip);
    EXPECT_EQ(world.joins, 1U);
  }
}

TEST(DataPool, GivesUpOnASilentSuperPeerSoonerThanADialWould) {
  ParkingWorld world;
  world.warm();
  world.lose_connections(world.client, false);
  world.is_reachable = false;
  const auto began = world.now;
  EXPECT_EQ(world.stream().error().code, ErrorCode::timed_out);
  EXPECT_LE(world.now - began, 1500ms);
}

TEST(DataPool, BacksOffFromASuperPeerThatRefusesToPark) {
  ParkingWorld world;
  world.order(relay::AllowParking{world.client.id, false});
  world.open();
  world.want(world.client);
  world.pass(10min);
  EXPECT_EQ(world.engine.parked_by(world.client.id), 0U);
  EXPECT_LE(world.client.dials, 2 * (10min / link::ParkingPolicy::pause_most + 8));
  EXPECT_TRUE(world.stream().ok());
}

TEST(DataPool, AnswersAProbeWithAHandshakeAndSendsNoOrder) {
  ParkingWorld world;
  const auto began = world.now;
  const auto job = world.open(world.client, std::nullopt);
  world.pass(1s);
  EXPECT_EQ(world.client.answers.at(job).value() - began, 4 * ParkingWorld::leg);
  EXPECT_EQ(world.engine.counts().connections, 0U);
}

TEST(ParkedConnections, AreBoundedForEachPeerAndInAll) {
  ParkingWorld one_each({.parked_per_peer = 1});
  one_each.warm();
  EXPECT_EQ(one_each.engine.counts().parked, 2U);
  ParkingWorld three({.parked = 3});
  three.warm();
  EXPECT_EQ(three.engine.counts().parked, 3U);
}

TEST(ParkedConnections, GetTheirPlaceIfThePermissionComesWithinTheHandshakeDeadline) {
  ParkingWorld world;
  world.order(relay::AllowParking{world.client.id, false});
  world.warm();
  world.order(relay::AllowParking{world.client.id, true});
  world.pass(10s);
  EXPECT_EQ(world.engine.parked_by(world.client.id), 2U);
  EXPECT_EQ(world.client.dials, 2U);
}

TEST(ParkedConnections, DieWithThePermissionAndWithTheKey) {
  ParkingWorld world;
  world.warm();
  world.order(relay::AllowParking{world.client.id, false});
  EXPECT_EQ(world.engine.counts().connections, 2U);
  world.order(relay::RemoveKey{world.home.place.key.name});
  EXPECT_EQ(world.engine.counts().connections, 0U);
  EXPECT_EQ(world.engine.counts().rejected, 0U);
}

TEST(ParkedConnections, EndAtTheSuperPeersOwnDeadline) {
  ParkingWorld world({.parked_life = 30s});
  world.warm();
  world.lose_connections(world.home, false);
  world.pass(30s);
  EXPECT_EQ(world.engine.parked_by(world.home.id), 0U);
}

void act_at_random(ParkingWorld& world, std::mt19937& random) {
  auto& side = random() % 2 == 0 ? world.client : world.home;
  switch (random() % 12) {
    case 0: world.want(side, random() % 4 != 0); break;
    case 1: random() % 4 == 0 ? world.end_session(side) : world.want(side); break;
    case 2: world.lose_connections(side, random() % 2 == 0); break;
    case 3: world.is_reachable = random() % 5 != 0; break;
    case 4: world.order(relay::AllowParking{side.id, random() % 4 != 0}); break;
    case 5:
      world.forget(side, side.last_job - std::min<link::DataJob>(side.last_job, random() % 3));
      break;
    case 6: world.open(side, std::nullopt); break;
    case 7: world.pass(Millis{random() % 4000}); break;
    case 8: world.open(); break;
    default: world.pass(Millis{random() % 120});
  }
}

TEST(DataPool, AnswersEachJobOnceAndLeavesNothingWhateverHappens) {
  for (unsigned seed = 0; seed < 25; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    ParkingWorld world;
    for (int step = 0; step < 300; ++step) {
      act_at_random(world, random);
      ASSERT_LE(world.client.pool->counts().parked, link::ParkingPolicy::under_load);
      ASSERT_LE(world.engine.parked_by(world.home.id), relay::EngineLimits{}.parked_per_peer);
    }
    const auto last = world.open();
    world.pass(20s);
    EXPECT_TRUE(world.client.answers.contains(last));
    for (auto* side : {&world.client, &world.home}) {
      for (link::DataJob job = 1; job <= side->last_job; ++job) {
        world.forget(*side, job);
      }
    }
    world.pass(21min);
    EXPECT_EQ(world.engine.counts().parked + world.engine.counts().unproven, 0U);
    for (const auto* side : {&world.client, &world.home}) {
      EXPECT_TRUE(side->wires.empty() && !side->pool->next_tick());
    }
  }
}

}  // namespace
}  // namespace hearth::test
