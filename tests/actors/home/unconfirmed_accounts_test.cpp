// A home whose history of an account may lack revocations, across restarts.

#include "messages/home/access_wire.hpp"
#include "messages/home/list_messages.hpp"
#include "tests/actors/home/home_guests_fixture.hpp"

#include <gtest/gtest.h>

#include <memory>

namespace hearth::home::guests {
namespace {

using namespace std::chrono_literals;

class Unconfirmed : public HomeGuests {
 public:
  /// No server is connected afterwards.
  void restart() {
    std::destroy_at(&bench);
    std::construct_at(&bench, disk, config, clock);
    asks.clear();
    take(bench.start());
    pass(1s);
  }
  void meet_directory() {
    peer_up(directory_node, Role::directory, 1);
    answer_all();
  }
  /// Answers what is asked now, but not what follows from the answers.
  void answer_once() {
    for (const auto& each : std::exchange(asks, {})) {
      take(bench.step(Answered{each.token, answer_to(each.envelope)}));
    }
  }
  bool may_come_in(const seal::Identity& who) {
    return bench.machine().may_come_in(who.id, bench.now);
  }

  Result<LibraryAnswer> local(const LibraryQuestion& question, const GrantId& as = {}) {
    auto effects = bench.step(HomeExternal{LocalQuestion{1, question, as}});
    return std::get<LocalAnswer>(effects.commands.back()).answer;
  }
  bool browses(const GrantId& as) { return local(BrowseItems{{}, {}, 10}, as).ok(); }
  static AccessQuestion password(std::uint8_t nonce) {
    return {.command = CreateAppPassword{"App"}, .nonce = ChangeId{{nonce}}};
  }
  GrantId password_made_at_home() {
    return std::get<AccessShown>(local(password(1)).value()).grants.at(0).id;
  }

  const seal::Identity unheard_of = identity_of(77);
};

TEST_F(Unconfirmed, AClosingOutlastsARestartAndAnotherAlarm) {
  const auto at_home = password_made_at_home();
  const auto open = book;
  book.enrol(unheard_of, DeviceKind::manager, owner).close(unheard_of);
  pass(31s);
  book = ChainBook(guest);  // Another history raises another alarm.
  book.enrol(attic, DeviceKind::home, guest).enrol(owner, DeviceKind::manager, guest);
  pass(31s);
  EXPECT_FALSE(may_come_in(owner));
  EXPECT_FALSE(browses(at_home));

  restart();
  EXPECT_TRUE(bench.machine().has_raised_alarm());
  EXPECT_FALSE(may_come_in(owner));
  EXPECT_FALSE(browses(at_home));

  book = open;
  meet_directory();
  EXPECT_FALSE(bench.machine().has_raised_alarm());
  restart();
  EXPECT_TRUE(may_come_in(owner));
  EXPECT_TRUE(browses(at_home));
}

TEST_F(Unconfirmed, TheClosingOfAGuestsAccountOutlastsARestartAndSparesTheOwner) {
  grant({});
  const auto open = friends;
  friends.enrol(unheard_of, DeviceKind::manager, guest).close(unheard_of);
  pass();
  restart();
  EXPECT_FALSE(may_come_in(guest_phone));
  EXPECT_TRUE(may_come_in(owner));

  friends = open;
  meet_directory();
  restart();
  EXPECT_TRUE(may_come_in(guest_phone));
}

TEST_F(Unconfirmed, ARestoredHomeServesOnlyItsOwnGrantsUntilADirectoryAnswers) {
  const auto at_home = password_made_at_home();
  peer_up(owner, Role::client, 5, true);
  const auto of_device =
      unpack<AccessShown>(ask(owner, to_wire(password(2))).value()).value().grants.at(0);
  disk.write(await_directory_after_restore());
  for (int life = 0; life < 2; ++life) {
    restart();
    EXPECT_FALSE(may_come_in(owner));
    EXPECT_FALSE(browses(of_device.id));
    EXPECT_TRUE(browses(at_home));
  }
  meet_directory();
  restart();
  EXPECT_TRUE(may_come_in(owner));
  EXPECT_TRUE(browses(of_device.id));
}

TEST_F(Unconfirmed, ARestoredHomeWaitsForTheLastPage) {
  const auto laptop = identity_of(40);
  book.enrol(laptop, DeviceKind::gateway, owner);
  pass(31s);
  const auto known = book.events().size();
  book.enrol(unheard_of, DeviceKind::manager, owner).revoke(laptop, owner);
  disk.write(await_directory_after_restore());
  restart();
  peer_up(directory_node, Role::directory, 1);
  auto first = book.page(known);
  first.events.pop_back();
  take(bench.step(Answered{asks.back().token, pack({}, first)}));
  asks.clear();
  EXPECT_EQ(bench.machine().history().length(), known + 1);
  EXPECT_FALSE(may_come_in(laptop));
  pass(1s);
  EXPECT_TRUE(may_come_in(owner));
  EXPECT_FALSE(may_come_in(laptop));
}

TEST_F(Unconfirmed, ARestoredHomeWaitsForEachGuestsAccountToo) {
  grant({});
  friends.revoke(guest_phone, guest);
  disk.write(await_directory_after_restore());
  restart();
  peer_up(directory_node, Role::directory, 1);
  asks.pop_back();  // The question about the guest's account is lost.
  answer_once();
  restart();
  EXPECT_TRUE(may_come_in(owner));
  EXPECT_FALSE(may_come_in(guest_phone));
  meet_directory();
  EXPECT_TRUE(may_come_in(guest));
  EXPECT_FALSE(may_come_in(guest_phone));
}

TEST_F(Unconfirmed, ARestoreDoesNotLiftAClosing) {
  const auto at_home = password_made_at_home();
  book.enrol(unheard_of, DeviceKind::manager, owner).close(unheard_of);
  pass(31s);
  disk.write(await_directory_after_restore());
  restart();
  EXPECT_FALSE(browses(at_home));
}

}  // namespace
}  // namespace hearth::home::guests
