// That checkers complain of what they are there for, and of nothing else.

#include "actors/home/home_ports.hpp"
#include "actors/library/entries/item_id.hpp"
#include "messages/seal/folder_id.hpp"
#include "sim/run/record.hpp"
#include "sim/world/clock.hpp"
#include "sim/world/world.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>

namespace hearth::sim {
namespace {

using namespace std::chrono_literals;

WorldOptions two_households() {
  WorldOptions options;
  options.topology.regions = {"eu"};
  options.topology.homes = 2;
  options.topology.clients = 2;
  options.rocks = false;
  return options;
}

/// A world in which nothing runs: only what is told to the record happens.
class CheckersTest : public ::testing::Test {
 protected:
  CheckersTest() { record.attach(world); }

  SimNode& client(std::size_t household) {
    return *world.households().at(household).clients.front();
  }
  SimNode& home(std::size_t household) { return *world.households().at(household).homes.front(); }

  void page(std::size_t of_client, std::size_t of_home, ErrorCode outcome) {
    record.asked_page(client(of_client).id(), home(of_home).id(), outcome, 1ms);
  }
  /// The broken promises, in their order.
  std::string broken() {
    std::string all;
    for (const auto& one : record.violations()) {
      all += one.promise + " ";
    }
    return all;
  }

  Record record;
  World world{two_households(), record};
};

TEST_F(CheckersTest, AHouseholdsOwnPageIsInOrderAndAnothersIsNot) {
  page(0, 0, ErrorCode::none);
  page(0, 1, ErrorCode::home_unknown);
  EXPECT_EQ(broken(), "");
  page(0, 1, ErrorCode::none);
  EXPECT_EQ(broken(), "P3 ");
}

TEST_F(CheckersTest, SeesTheMarkerOfPlaintextWhereverItLies) {
  const auto server = world.nodes().front()->host();
  for (std::size_t before = 0; before < 24; ++before) {
    Bytes bytes(before, 'H');
    bytes.insert(bytes.end(), plaintext_marker.begin(), plaintext_marker.end() - 1);
    world.network().tap(server, server, bytes);
    ASSERT_EQ(record.violations().size(), before);
    bytes.push_back(static_cast<std::uint8_t>(plaintext_marker.back()));
    world.network().tap(server, server, bytes);
    ASSERT_EQ(record.violations().size(), before + 1);
  }
}

/// The first household shares an album with the second.
class SharingCheckerTest : public CheckersTest {
 protected:
  SharingCheckerTest() {
    command(client(1), client::CreateAccount{}, {neighbours, 1});
    share.grantee = neighbours;
    share.home = home(0).id();
    share.folder =
        seal::folder_id(seal::folder_key(home(0).member().self.signing_seed), album_of(first()));
  }
  template <class Wish>
  void command(SimNode& manager, Wish wish, const directory::EventAppended& done) {
    record.command_sent(manager.id(), {++commands, client::Wish(std::move(wish))});
    record.command_answered(manager.id(), {commands, 1, client::AccountReply(done), std::nullopt});
  }
  void grant() { command(client(0), client::GrantShare{share}, {{}, 7}); }
  [[nodiscard]] std::string first() { return home(0).media().files().begin()->first; }
  [[nodiscard]] std::string last() { return home(0).media().files().rbegin()->first; }
  static ItemId album_of(const std::string& path) {
    return home::item_id_of(Media::folder, path.substr(0, path.rfind('/')));
  }
  void shown(const std::string& path) {
    home::ItemsPage page;
    page.items.resize(1);
    page.items[0].id = home::item_id_of(Media::folder, path);
    record.page_shown(client(1).id(), home(0).id(), page);
  }

  AccountId neighbours{{9}};
  directory::ShareGranted share;
  std::uint64_t commands = 0;
};

TEST_F(SharingCheckerTest, AGuestMaySeeWhatIsSharedAndNothingElse) {
  page(1, 0, ErrorCode::none);
  shown(first());
  EXPECT_EQ(broken(), "P3 P13 ") << "before";
  grant();
  page(1, 0, ErrorCode::none);
  shown(first());
  EXPECT_EQ(broken(), "P3 P13 ");
  shown(last());
  EXPECT_EQ(broken(), "P3 P13 P13 ") << "another album";
  page(0, 1, ErrorCode::none);
  EXPECT_EQ(broken(), "P3 P13 P13 P3 ") << "not the other way round";
}

TEST_F(SharingCheckerTest, NobodyGetsAnythingOfADeletedAccountAMinuteLater) {
  command(client(0), client::CloseAccount{}, {{}, 4});
  record.healed();
  world.run_for(59s);
  page(0, 0, ErrorCode::none);
  EXPECT_EQ(broken(), "");
  world.run_for(2s);
  page(1, 1, ErrorCode::none);
  EXPECT_EQ(broken(), "") << "the neighbours' is there";
  page(0, 0, ErrorCode::none);
  EXPECT_EQ(broken(), "P3 ");
}

TEST_F(SharingCheckerTest, AShareThatWasRevokedIsOverAMinuteLater) {
  grant();
  command(client(0), client::RevokeShare{7}, {{}, 8});
  record.healed();
  world.run_for(59s);
  shown(first());
  EXPECT_EQ(broken(), "");
  world.run_for(2s);
  shown(first());
  page(1, 0, ErrorCode::none);
  EXPECT_EQ(broken(), "P13 P3 ");
}

TEST_F(SharingCheckerTest, AShareThatHasExpiredIsOverAMinuteLater) {
  share.expires_ms = (SimClock::beginning + 5s).time_since_epoch().count();
  grant();
  record.healed();
  world.run_for(64s);
  shown(first());
  EXPECT_EQ(broken(), "");
  world.run_for(2s);
  shown(first());
  EXPECT_EQ(broken(), "P13 ");
}

TEST_F(SharingCheckerTest, AShareThatWasAcknowledgedIsListed) {
  grant();
  world.run_for(1s);
  record.command_sent(client(0).id(), {++commands, client::Wish(client::ListDevices{})});
  client::DevicesListed listed;
  listed.sequence = 7;
  record.command_answered(client(0).id(),
                          {commands, 1, client::AccountReply(listed), std::nullopt});
  record.finish();
  EXPECT_NE(record.violations().size(), 0U);
  EXPECT_EQ(record.violations().back().promise, "P1");
}

/// The first household calls itself one thing after the other, and looks.
class ProfileCheckerTest : public CheckersTest {
 protected:
  std::uint64_t ask(client::DirectoryQuestion question) {
    record.command_sent(client(0).id(), {++commands, std::move(question)});
    world.run_for(1ms);
    return commands;
  }
  void answer(std::uint64_t command, Result<client::AccountReply> told, std::uint32_t tries = 1) {
    record.command_answered(client(0).id(), {command, tries, std::move(told), std::nullopt});
    world.run_for(1ms);
  }
  std::uint64_t begin_to_call(const std::string& name) {
    return ask(directory::ChangeAccount{name, {}, {}});
  }
  void call(const std::string& name) {
    answer(begin_to_call(name), client::AccountReply(Accepted{}));
  }
  void look(const std::string& name) {
    directory::AccountShown page;
    page.name = world.households().front().account;
    page.profile.display_name = name;
    answer(ask(directory::ShowAccount{}), client::AccountReply(page));
  }
  /// The promises that are broken in the end.
  std::string judged() {
    record.finish();
    return broken();
  }

  std::uint64_t commands = 0;
};

TEST_F(ProfileCheckerTest, ChangesMayTakeEffectWheneverTheyAreUnderWay) {
  look("");
  const auto slow = begin_to_call("one");
  look("");
  call("two");
  look("two");
  look("one");
  answer(slow, client::AccountReply(Accepted{}));
  answer(begin_to_call("three"), Error{ErrorCode::outcome_unknown, {}}, 2);
  look("one");
  look("three");
  EXPECT_EQ(judged().find("P2"), std::string::npos);
}

TEST_F(ProfileCheckerTest, AChangeThatIsDoneAgainIsNoticed) {
  const auto repeated = begin_to_call("one");
  look("one");
  call("two");
  look("one");
  answer(repeated, client::AccountReply(Accepted{}), 2);
  EXPECT_NE(judged().find("P2"), std::string::npos);
}

TEST_F(ProfileCheckerTest, AChangeThatIsLostIsNoticed) {
  call("one");
  look("");
  EXPECT_NE(judged().find("P2"), std::string::npos);
}

TEST_F(ProfileCheckerTest, APasswordThatWasAcknowledgedOpensThePage) {
  const auto& name = world.households().front().account;
  const auto log_in = [&] {
    answer(ask(directory::LogIn{{}, name, "secret"}), Error{ErrorCode::login_failed, {}});
  };
  log_in();
  EXPECT_EQ(judged().find("P1 "), std::string::npos);
  answer(ask(directory::ChangeAccount{{}, {}, "secret"}), client::AccountReply(Accepted{}));
  log_in();
  EXPECT_NE(judged().find("P1 "), std::string::npos);
}

TEST_F(ProfileCheckerTest, WhatADeletedAccountWasOpensNothing) {
  answer(ask(directory::ChangeAccount{{}, {}, "secret"}), client::AccountReply(Accepted{}));
  record.command_sent(client(0).id(), {++commands, client::Wish(client::CloseAccount{})});
  answer(ask(directory::LogIn{{}, world.households().front().account, "secret"}),
         Error{ErrorCode::login_failed, {}});
  EXPECT_EQ(judged().find("P1 "), std::string::npos);
}

TEST_F(ProfileCheckerTest, WhoseAccountIsDeletedMayLookAtAnother) {
  record.command_sent(client(0).id(), {++commands, client::Wish(client::CloseAccount{})});
  answer(commands, client::AccountReply(directory::EventAppended{{}, 4}));
  answer(ask(directory::ShowAccount{AccountId{{9}}, {}}),
         client::AccountReply(directory::AccountShown{}));
  EXPECT_EQ(judged().find("P1 "), std::string::npos);
}

TEST_F(CheckersTest, PlayersThatWaitAreMeasuredAsAShareOfTheTimePlayed) {
  EXPECT_EQ(record.probe("stream.rebuffer_ratio"), std::nullopt);
  for (const bool waited : {false, true, false, false}) {
    record.player_went_on(PlaybackId{1}, waited);
  }
  EXPECT_EQ(record.probe("stream.rebuffer_ratio"), 0.25);
}

TEST_F(CheckersTest, OnlyTheRightBytesAtTheNextOffsetAreInOrder) {
  const auto& [path, file] = *home(0).media().files().begin();
  const auto item = home::item_id_of(Media::folder, path);
  const auto version = home::item_version_of(item, file.size, file.mtime_ns, file.inode);
  record.playback_asked({1, client(0).id(), home(0).id(), item, 0});
  Bytes bytes(1000);
  fill_media(file.inode, 0, bytes);
  record.bytes_played(1, version, 0, bytes);
  EXPECT_EQ(broken(), "");
  record.bytes_played(1, version, 0, bytes);
  EXPECT_EQ(broken(), "P5 ") << "the same again";
  fill_media(file.inode, 1000, bytes);
  bytes[500] ^= 1U;
  record.bytes_played(1, version, 1000, bytes);
  EXPECT_EQ(broken(), "P5 P5 ") << "one wrong bit";
  record.bytes_played(1, ItemVersion{}, 2000, bytes);
  EXPECT_EQ(broken(), "P5 P5 P5 P5 ") << "another version, which no file ever had";
}

TEST_F(CheckersTest, AStreamIsTriedForTenSecondsAfterItsLastByteAlsoDuringFaults) {
  const auto& file = home(0).media().files().begin()->second;
  const auto item = home::item_id_of(Media::folder, file.path);
  const auto version = home::item_version_of(item, file.size, file.mtime_ns, file.inode);
  Bytes bytes(1000);
  fill_media(file.inode, 0, bytes);
  const auto fail_after = [&](PlaybackId playback, Millis silence, ErrorCode why) {
    record.playback_asked({playback, client(0).id(), home(0).id(), item, 0});
    world.run_for(60s);
    record.bytes_played(playback, version, 0, bytes);
    world.run_for(silence);
    record.playback_failed(playback, {why, ""});
  };
  record.disturbed();
  fail_after(1, 10s, ErrorCode::timed_out);
  fail_after(2, 1s, ErrorCode::item_changed);
  EXPECT_EQ(broken(), "");
  fail_after(3, 9s, ErrorCode::timed_out);
  EXPECT_EQ(broken(), "P6 ");
}

TEST_F(CheckersTest, TheServiceMayNotSeeATitle) {
  const Bytes title(plaintext_marker.begin(), plaintext_marker.end());
  world.network().tap(client(0).host(), home(0).host(), title);
  EXPECT_EQ(broken(), "");
  world.network().tap(client(0).host(), world.find("eu/super-peer/1")->host(), title);
  EXPECT_EQ(broken(), "P4 ");
}

TEST_F(CheckersTest, HalfAMinuteAfterTheFaultsAHomeMustBeReached) {
  page(0, 0, ErrorCode::home_offline);
  record.healed();
  world.run_for(29s);
  page(0, 0, ErrorCode::home_offline);
  EXPECT_EQ(broken(), "");
  world.run_for(2s);
  page(0, 0, ErrorCode::home_offline);
  EXPECT_EQ(broken(), "P6 ");
}

TEST_F(CheckersTest, AnErrorLineThatNoFaultExplainsIsABug) {
  drill::FaultPlan method(1);
  method.front().action = drill::FillDisk{};
  record.begin(world.engine().now(), method);
  record.node_failed("home/1", Error{ErrorCode::disk_full, ""});
  EXPECT_EQ(broken(), "");
  record.node_failed("home/1", Error{ErrorCode::log_corrupt, ""});
  EXPECT_EQ(broken(), "no error lines ");
}

TEST_F(CheckersTest, WhoDiesWaitsForNothing) {
  record.command_sent(client(0).id(), {1, client::ListDevices{}});
  EXPECT_FALSE(record.accounts().idle());
  record.node_died(client(0).id());
  EXPECT_TRUE(record.accounts().idle());
}

}  // namespace
}  // namespace hearth::sim
