// Two homes of one account, of which each is shown another history of it.

#include "actors/home/home_machine.hpp"
#include "sim/run/sim_driver.hpp"
#include "sim/run/town.hpp"

#include <gtest/gtest.h>

#include <chrono>

namespace hearth::sim {
namespace {

using namespace std::chrono_literals;

WorldOptions two_homes() {
  WorldOptions options;
  options.topology.regions = {"eu"};
  options.topology.directories_per_region = 1;
  options.topology.super_peers_per_region = 1;
  options.topology.homes = 2;
  options.topology.clients = 1;
  return options;
}

class Fork : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(town.found(60s));
    world.run_for(10s);  // until both homes know all of the account
    lie.action = drill::LieToHomes{directories(), drill::Lie::fork};
    ASSERT_TRUE(driver.begin(lie, {0ms, true, 0, 0}));
    world.run_for(40s);
  }

  static drill::NodeChoice directories() {
    drill::NodeChoice choice;
    choice.role = drill::Role::directory;
    return choice;
  }
  const home::HomeMachine& machine(const char* home) {
    return *world.find(home)->machine<home::HomeMachine>();
  }
  void stop_lying() {
    driver.end(lie, {40s, false, 0, 0});
    world.run_for(40s);
  }

  Town town{two_homes()};
  World& world = town.world();
  SimDriver driver{world, town.record(), world.fork("faults")};
  drill::Fault lie;
};

TEST_F(Fork, IsKeptByEachHomeAsItWasShown) {
  EXPECT_EQ(machine("home/1").follows()->length, machine("home/2").follows()->length);
  EXPECT_NE(machine("home/1").follows(), machine("home/2").follows());
  EXPECT_FALSE(machine("home/1").has_raised_alarm()) << "it has heard of no other";
}

/// What a manager has signed, a home hands to directories that lack it: the first one's history
/// becomes the account's.
TEST_F(Fork, IsNoticedByTheHomeWhoseHistoryIsNotTheAccounts) {
  const auto first = machine("home/1").follows();
  const auto second = machine("home/2").follows();
  stop_lying();
  EXPECT_EQ(machine("home/1").follows(), first);
  EXPECT_EQ(machine("home/2").follows(), second);
  EXPECT_NE(machine("home/1").has_raised_alarm(), machine("home/2").has_raised_alarm());
}

TEST_F(Fork, IsOverWhenTheHomeBeginsAnew) {
  stop_lying();
  const auto* misled = machine("home/1").has_raised_alarm() ? "home/1" : "home/2";
  drill::ResetProcess reset;
  reset.nodes.names = {misled};
  ASSERT_TRUE(driver.begin({0ms, 0ms, 0ms, 1, reset}, {0ms, true, 1, 0}));
  world.run_for(10s);
  EXPECT_EQ(machine("home/1").follows(), machine("home/2").follows());
  EXPECT_FALSE(machine(misled).has_raised_alarm());
  town.record().finish();
  EXPECT_TRUE(town.record().violations().empty());
}

}  // namespace
}  // namespace hearth::sim
