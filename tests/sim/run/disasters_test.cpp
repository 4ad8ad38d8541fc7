// Node lists, clocks and recoveries in small worlds whose right outcome is known.

#include "messages/seal/node_list_rules.hpp"
#include "sim/run/recovery_operator.hpp"
#include "sim/run/sim_driver.hpp"
#include "sim/run/town.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <utility>
#include <vector>

namespace hearth::sim {
namespace {

using namespace std::chrono_literals;
using std::chrono::days;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

WorldOptions one_household(std::vector<std::string> regions, Millis list_lease = 0ms) {
  WorldOptions options;
  options.topology.regions = std::move(regions);
  options.topology.directories_per_region = 1;
  options.topology.super_peers_per_region = 1;
  options.topology.homes = 1;
  options.topology.clients = 1;
  options.groups = 4;
  options.list_lease = list_lease;
  return options;
}

drill::NodeChoice named(const char* name) {
  drill::NodeChoice choice;
  choice.names = {name};
  return choice;
}

struct Village {
  explicit Village(const WorldOptions& options) : town(options) {
    EXPECT_TRUE(town.found(60s));
    EXPECT_TRUE(town.everybody_browses(60s));
  }

  SimNode& node(const char* name) { return *world.find(name); }
  void strike(drill::FaultAction action) {
    drill::Fault fault;
    fault.action = std::move(action);
    EXPECT_TRUE(driver.begin(fault, {0ms, true, faults++, 0}));
  }
  bool restarts(const char* name) {
    node(name).crash();
    node(name).boot();
    return node(name).up();
  }
  /// Returns whether the manager's command was acknowledged.
  bool command(client::AccountRequest request) {
    auto& accounts = town.record().accounts();
    node("client/1").client()->send({++commands, std::move(request)});
    return world.run_until(world.engine().now() + 20s, [&] { return accounts.idle(); }) &&
           !accounts.refusal_of(commands);
  }
  NodeId enrol(const char* name) {
    const auto keys = seal::Identity::generate();
    EXPECT_TRUE(command(client::EnrolDevice{{keys.keys, directory::DeviceKind::player, name}}));
    return keys.id;
  }
  void call_account(const char* name) {
    directory::ChangeAccount change;
    change.display_name = name;
    EXPECT_TRUE(command(change));
  }
  std::vector<std::string> lost() {
    std::vector<std::string> texts;
    for (const auto& event : recovery.lost()) {
      texts.push_back(event.kind + ": " + event.text);
    }
    return texts;
  }
  std::vector<std::string> device_names() {
    EXPECT_TRUE(command(client::ListDevices{}));
    std::vector<std::string> names;
    const auto listed = town.record().accounts().last_list(world.households().front().founder);
    for (const auto& device : listed.value_or(client::DevicesListed{}).devices) {
      names.push_back(device.name);
    }
    return names;
  }

  Town town;
  World& world = town.world();
  SimDriver driver{world, town.record(), world.fork("faults")};
  RecoveryOperator recovery{world, town.record()};
  std::size_t faults = 0;
  std::uint64_t commands = 1'000'000;  ///< Above the ids that the town uses.
};

// ---- node lists ----

TEST(NodeListRules, AnUndelegatedListIsCurrentUntilItsEndAndNotFromYearsBefore) {
  seal::NodeList list;
  list.not_after = SimClock::beginning;
  EXPECT_EQ(seal::judge_dates(list, list.not_after), seal::ListDates::current);
  EXPECT_EQ(seal::judge_dates(list, list.not_after + 1ms), seal::ListDates::expired);
  EXPECT_EQ(seal::judge_dates(list, list.not_after - days(366)), seal::ListDates::current);
  EXPECT_EQ(seal::judge_dates(list, list.not_after - days(367)), seal::ListDates::signed_later);
  list.lease = days(30);
  EXPECT_EQ(seal::judge_dates(list, list.not_after + days(999)), seal::ListDates::current);
}

TEST(SimulatedStart, AnExpiredListLetsOnlyHouseholdsStartUntilItIsRenewed) {
  Village village(one_household({"eu"}));
  village.strike(drill::LeapInTime{days(40)});
  EXPECT_FALSE(village.restarts("eu/directory/1"));
  EXPECT_FALSE(village.restarts("eu/super-peer/1"));
  EXPECT_THAT(village.world.failures().back().why.detail, HasSubstr("expired"));
  EXPECT_TRUE(village.restarts("home/1"));

  village.strike(drill::RenewNodeList{});
  EXPECT_TRUE(village.town.everybody_browses(30s));
}

TEST(SimulatedStart, ADelegatedListIsRenewedSpreadAndStored) {
  Village village(one_household({"eu"}, days(30)));
  village.strike(drill::LeapInTime{days(40)});
  EXPECT_TRUE(village.restarts("eu/directory/1"));
  village.world.run_for(20s);
  auto& home = village.node("home/1");
  EXPECT_GT(home.member().nodes.not_after, home.clock().now() + days(29));
  ASSERT_TRUE(village.restarts("home/1"));
  EXPECT_GT(home.member().nodes.not_after, home.clock().now() + days(29));
}

TEST(WrongNodeList, OneThatOmitsAServerStopsItUntilTheCorrection) {
  Village village(one_household({"eu"}));
  village.strike(drill::WrongNodeList{named("eu/super-peer/1"), drill::ListMistake::omit});
  village.world.run_for(10s);
  EXPECT_FALSE(village.node("eu/super-peer/1").up());
  village.driver.heal_all();
  EXPECT_TRUE(village.town.everybody_browses(30s));
}

TEST(WrongNodeList, OneWithAWrongAddressStopsNewStreamsUntilTheCorrection) {
  Village village(one_household({"eu"}));
  village.strike(drill::WrongNodeList{named("eu/super-peer/1"), drill::ListMistake::address});
  village.world.run_for(5s);
  ASSERT_TRUE(village.restarts("client/1"));
  EXPECT_FALSE(village.town.everybody_plays(5s));
  village.driver.heal_all();
  EXPECT_TRUE(village.town.everybody_browses(30s));
  EXPECT_TRUE(village.town.everybody_plays(10s));
}

TEST(WrongNodeList, AnExpiredOrForeignOneIsIgnoredUntilTheNextStart) {
  for (const auto how : {drill::ListMistake::expired, drill::ListMistake::foreign}) {
    Village village(one_household({"eu"}));
    village.strike(drill::WrongNodeList{named("eu/directory/1"), how});
    village.world.run_for(3s);
    EXPECT_TRUE(village.node("eu/directory/1").up());
    EXPECT_FALSE(village.restarts("eu/directory/1"));
    village.driver.heal_all();
    village.world.run_for(10s);
    EXPECT_TRUE(village.node("eu/directory/1").up());
  }
}

// ---- clocks ----

TEST(SteadyClock, OfAHomeStandsStillWhileItSleepsAndDriftsWithItsWallClock) {
  Village village(one_household({"eu"}));
  auto& home = village.node("home/1");
  const auto steady = home.steady_now();
  const auto wall = home.clock().now();
  village.strike(drill::SleepHome{named("home/1")});
  village.world.run_for(10s);
  EXPECT_EQ(home.steady_now(), steady);
  EXPECT_EQ(home.clock().now(), wall + 10s);

  village.driver.heal_all();
  village.strike(drill::DriftClock{named("home/1"), 500'000});
  village.world.run_for(10s);
  EXPECT_EQ(home.steady_now(), steady + 15s);
  EXPECT_TRUE(village.town.everybody_browses(30s));
}

// ---- what a recovery loses ----

/// Three directories, and a household that has made some changes which all of them have.
class Recovery : public ::testing::Test {
 public:
  Recovery() {
    phone = village.enrol("phone");
    village.call_account("name 1");
    village.world.run_for(3s);
  }

  void make_four_changes() {
    const auto tablet = village.enrol("tablet");
    EXPECT_TRUE(village.command(client::RenameDevice{tablet, "slate"}));
    village.call_account("name 2");
    EXPECT_TRUE(village.command(client::RevokeDevice{phone}));
  }
  /// The household forgets what it has verified, so nobody can hand anything back.
  void make_four_changes_without_witness() {
    village.strike(drill::KillProcess{named("home/1")});
    make_four_changes();
    ASSERT_TRUE(village.restarts("client/1"));
  }
  void expect_the_four_changes_to_be_lost() {
    ASSERT_TRUE(village.world.operator_finishes(60s));
    village.call_account("name 3");
    EXPECT_THAT(village.device_names(), ElementsAre("client/1", "home/1", "phone"));
    EXPECT_THAT(village.lost(), ElementsAre(R"(device_enrolled: "tablet" was enrolled)",
                                            R"(device_renamed: "tablet" was renamed to "slate")",
                                            R"(profile_changed: the display name became "name 2")",
                                            R"(device_revoked: "phone" was revoked)"));
  }
  /// Two exports, of which the second is incremental.
  void export_twice() {
    village.recovery.export_every(5s);
    EXPECT_TRUE(village.command(client::RenameDevice{phone, "mobile"}));
    EXPECT_TRUE(village.command(client::RenameDevice{phone, "phone"}));
    village.world.run_until(village.world.engine().now() + 6s,
                            [this] { return village.town.record().counters().at("exports") == 2; });
  }

  Village village{one_household({"us", "eu", "ap"})};
  NodeId phone;
};

TEST_F(Recovery, FromExportsLosesExactlyTheChangesSinceTheLastOne) {
  export_twice();
  make_four_changes_without_witness();
  ASSERT_EQ(village.town.record().counters().at("exports"), 2U);
  village.recovery.restore();
  village.world.run_for(5s);
  expect_the_four_changes_to_be_lost();
}

TEST_F(Recovery, OfAMajorityLosesExactlyTheChangesThatTheSurvivorMissed) {
  village.strike(drill::KillProcess{named("ap/directory/1")});
  make_four_changes_without_witness();
  village.recovery.recover(village.node("ap/directory/1"));
  village.world.run_for(5s);
  expect_the_four_changes_to_be_lost();
}

TEST_F(Recovery, FromASurvivorThatMissedNothingLosesNothing) {
  make_four_changes_without_witness();
  village.world.run_for(2s);
  village.recovery.recover(village.node("ap/directory/1"));
  village.world.run_for(10s);
  EXPECT_THAT(village.lost(), IsEmpty());
}

TEST_F(Recovery, LosesOnlyTheProfileWhenAHomeHandsTheChainBack) {
  village.recovery.export_every(1h);
  make_four_changes();
  village.world.run_for(35s);  // A home asks for its chain every 30 s at least.
  village.recovery.restore();
  village.world.run_for(30s);
  EXPECT_THAT(village.lost(), ElementsAre(R"(profile_changed: the display name became "name 2")"));
}

TEST_F(Recovery, DoesNotLockOutAManagerThatKnowsMoreThanAnyHome) {
  village.recovery.export_every(1h);
  village.strike(drill::KillProcess{named("home/1")});
  make_four_changes();
  const auto names = village.device_names();
  village.recovery.restore();
  village.world.run_for(15s);
  EXPECT_FALSE(village.command(client::ListDevices{})) << "it is told less than it has verified";
  village.world.run_for(5s);
  EXPECT_EQ(village.device_names(), names);
}

TEST(WipedDirectory, RefusesToStartUntilItIsReplaced) {
  Village village(one_household({"us", "eu", "ap"}));
  village.strike(drill::WipeDisk{named("eu/directory/1")});
  village.driver.heal_all();
  village.world.run_for(10s);
  EXPECT_FALSE(village.node("eu/directory/1").up());
  village.strike(drill::ReplaceNode{named("eu/directory/1")});
  EXPECT_TRUE(village.world.operator_finishes(60s));
  EXPECT_TRUE(village.node("eu/directory/1").up());
}

}  // namespace
}  // namespace hearth::sim
