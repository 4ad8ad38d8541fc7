// The page of an account as its people see it: changed once however often they ask, looked at with
// a password, and closed to who guesses.

#include "actors/directory/directory_machine.hpp"
#include "actors/directory/name_claims.hpp"
#include "messages/base/limits.hpp"
#include "messages/envelope/codec.hpp"
#include "tests/support/directory_fixture.hpp"
#include "tests/support/identities.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>

namespace hearth::directory {
namespace account_page_test {

using namespace std::chrono_literals;
using namespace hearth::directory::testing;
using hearth::testing::identity_of;

const auto player = identity_of(4);
const auto friend_of_ann = identity_of(5);
const auto stranger = identity_of(8);

const std::string secret = "correct horse";

class AccountPageTest : public DirectoryFixture {
 protected:
  /// A command of the owner's session, under `counter`.
  ErrorCode change(std::uint64_t counter, const ChangeAccount& wanted) {
    return code_of(send(owner, wanted, {session, counter}));
  }
  ErrorCode call(std::uint64_t counter, const std::string& name) {
    return change(counter, {name, {}, {}});
  }
  ErrorCode open_session() { return code_of(send(owner, LogIn{session, {}, {}})); }
  ErrorCode log_in(const seal::Identity& who, const std::string& name,
                   const std::string& password) {
    return code_of(send(who, LogIn{login, name, password}));
  }
  ErrorCode look(const seal::Identity& who) {
    return code_of(send(who, ShowAccount{account, login}));
  }
  /// But for who has sessions.
  AccountShown shown() {
    auto page = ask<AccountShown>(player, ShowAccount{});
    EXPECT_TRUE(page);
    if (!page) {
      return {};
    }
    page.value().sessions.clear();
    return page.value();
  }
  std::string display_name() { return shown().profile.display_name; }

  void SetUp() override {
    bench->step(leads);
    const auto opened = ask<EventAppended>(owner, opening_by(owner, "Ann"));
    ASSERT_TRUE(opened);
    account = opened.value().account;
    ASSERT_TRUE(append_next(owner, DeviceEnrolled{device(player, DeviceKind::player, "phone")}));
    ASSERT_EQ(open_session(), ErrorCode::none);
  }

  AccountId account;
  const SessionId session{{1}};
  const SessionId login{{2}};
};

// ---- profile ----

TEST_F(AccountPageTest, IsShownAsItWasChangedToTheDevicesOfTheAccount) {
  EXPECT_EQ(shown(), (AccountShown{account, "Ann", 2, {}, false, {}}));
  const BlobId picture{{9}};
  EXPECT_EQ(change(1, {"The Anns", picture, secret}), ErrorCode::none);
  EXPECT_EQ(shown(), (AccountShown{account, "Ann", 2, {"The Anns", picture}, true, {}}));
  EXPECT_EQ(change(2, {{}, BlobId{}, {}}), ErrorCode::none);
  EXPECT_EQ(shown(), (AccountShown{account, "Ann", 2, {"The Anns", {}}, true, {}}));
  bench->step(leads);  // from its rows
  EXPECT_EQ(display_name(), "The Anns");
  EXPECT_EQ(ask<AccountShown>(stranger, ShowAccount{}).error().code, ErrorCode::device_unknown);
}

TEST_F(AccountPageTest, OnlyManagersChangeItAndOnlyToWhatCanBe) {
  EXPECT_EQ(code_of(send(player, LogIn{login, {}, {}})), ErrorCode::not_allowed);
  EXPECT_EQ(code_of(send(player, ChangeAccount{"mine", {}, {}}, {session, 1})),
            ErrorCode::not_allowed);
  EXPECT_EQ(call(1, "a\nb"), ErrorCode::value_invalid);
  EXPECT_EQ(change(1, {{}, {}, "short"}), ErrorCode::value_invalid);
  EXPECT_EQ(call(1, "Ann"), ErrorCode::none) << "nothing was done under this counter before";
}

// ---- request ids ----

TEST_F(AccountPageTest, ACommandThatComesAgainIsDoneOnce) {
  EXPECT_EQ(call(1, "one"), ErrorCode::none);
  EXPECT_EQ(call(2, "two"), ErrorCode::none);
  EXPECT_EQ(call(1, "one"), ErrorCode::none) << "as the first time";
  EXPECT_EQ(display_name(), "two");
}

TEST_F(AccountPageTest, AnotherLeaderKnowsWhatWasDone) {
  EXPECT_EQ(call(1, "one"), ErrorCode::none);
  EXPECT_EQ(call(2, "two"), ErrorCode::none);
  DirectoryPlace next(disks, clock, fresh_since);
  next.step(leads);
  const auto again = [&](std::uint64_t counter, const char* name) {
    const auto wanted = envelope(owner, ChangeAccount{name, {}, {}}, {session, counter});
    return code_of(next.ask(owner.id, Role::client, wanted));
  };
  EXPECT_EQ(again(1, "one"), ErrorCode::none);
  bench->step(leads);
  EXPECT_EQ(display_name(), "two");
  EXPECT_EQ(again(3, "three"), ErrorCode::none);
  bench->step(leads);
  EXPECT_EQ(display_name(), "three");
}

TEST_F(AccountPageTest, WhatIsTooOldIsNeitherDoneNorTakenForDone) {
  EXPECT_EQ(call(limits::session_commands_max + 1, "late"), ErrorCode::none);
  EXPECT_EQ(call(1, "one"), ErrorCode::request_too_old);
  EXPECT_EQ(call(0, "none"), ErrorCode::request_too_old);
  EXPECT_EQ(display_name(), "late");
}

TEST_F(AccountPageTest, ASessionThatEndedOrNeverBeganTakesNoCommand) {
  EXPECT_EQ(code_of(send(owner, ChangeAccount{"x", {}, {}}, {login, 1})), ErrorCode::session_ended);
  EXPECT_EQ(code_of(send(owner, ChangeAccount{"x", {}, {}})), ErrorCode::session_ended);
  clock.time += limits::session_life;
  EXPECT_EQ(call(1, "x"), ErrorCode::session_ended);
  EXPECT_EQ(open_session(), ErrorCode::none);
  EXPECT_EQ(call(1, "y"), ErrorCode::none);
}

// ---- passwords ----

TEST_F(AccountPageTest, APasswordOpensThePageAndNothingElse) {
  EXPECT_EQ(change(1, {{}, {}, secret}), ErrorCode::none);
  EXPECT_EQ(log_in(friend_of_ann, "ann", secret), ErrorCode::none) << "however it is written";
  const auto page = ask<AccountShown>(friend_of_ann, ShowAccount{account, login});
  ASSERT_TRUE(page);
  EXPECT_EQ(page.value().name, "Ann");
  EXPECT_EQ(code_of(send(friend_of_ann, ChangeAccount{"mine", {}, {}}, {login, 1})),
            ErrorCode::device_unknown);
  EXPECT_EQ(code_of(send(friend_of_ann, ListHomes{})), ErrorCode::device_unknown);
  EXPECT_EQ(code_of(send(friend_of_ann, FetchChain{})), ErrorCode::device_unknown);
  EXPECT_EQ(look(stranger), ErrorCode::login_needed) << "the session of another's keys";
}

TEST_F(AccountPageTest, TellsItsDevicesAloneWhoHasSessions) {
  EXPECT_EQ(change(1, {{}, {}, secret}), ErrorCode::none);
  EXPECT_EQ(log_in(friend_of_ann, "ann", secret), ErrorCode::none);
  const auto own = ask<AccountShown>(player, ShowAccount{});
  ASSERT_TRUE(own);
  ASSERT_EQ(own.value().sessions.size(), 2U);
  EXPECT_EQ(own.value().sessions[0].client, owner.id);
  EXPECT_EQ(own.value().sessions[1].client, friend_of_ann.id);
  EXPECT_TRUE(own.value().sessions[1].by_password);
  const auto friends = ask<AccountShown>(friend_of_ann, ShowAccount{account, login});
  ASSERT_TRUE(friends);
  EXPECT_TRUE(friends.value().sessions.empty());
}

TEST_F(AccountPageTest, AManagerThatWasRevokedSeesItNoMore) {
  ASSERT_TRUE(
      append_next(owner, DeviceEnrolled{device(friend_of_ann, DeviceKind::manager, "old phone")}));
  EXPECT_EQ(log_in(friend_of_ann, {}, {}), ErrorCode::none) << "to change it";
  ASSERT_TRUE(append_next(owner, DeviceRevoked{friend_of_ann.id}));
  EXPECT_EQ(look(friend_of_ann), ErrorCode::login_needed);
}

TEST_F(AccountPageTest, ALoginLastsAsLongAsSomebodyLooks) {
  EXPECT_EQ(change(1, {{}, {}, secret}), ErrorCode::none);
  EXPECT_EQ(log_in(friend_of_ann, "Ann", secret), ErrorCode::none);
  for (int looks = 0; looks < 5; ++looks) {
    clock.time += limits::login_life - 1s;
    EXPECT_EQ(look(friend_of_ann), ErrorCode::none);
  }
  clock.time += limits::login_life;
  EXPECT_EQ(look(friend_of_ann), ErrorCode::login_needed);
  EXPECT_EQ(log_in(friend_of_ann, "Ann", secret), ErrorCode::none);
  EXPECT_EQ(code_of(send(friend_of_ann, LogOut{account, login})), ErrorCode::none);
  EXPECT_EQ(look(friend_of_ann), ErrorCode::login_needed);
  EXPECT_EQ(code_of(send(friend_of_ann, LogOut{account, login})), ErrorCode::login_needed);
}

TEST_F(AccountPageTest, ANewPasswordEndsWhatTheOldOneOpened) {
  EXPECT_EQ(change(1, {{}, {}, secret}), ErrorCode::none);
  EXPECT_EQ(log_in(friend_of_ann, "Ann", secret), ErrorCode::none);
  EXPECT_EQ(change(2, {{}, {}, "another horse"}), ErrorCode::none);
  EXPECT_EQ(look(friend_of_ann), ErrorCode::login_needed);
  EXPECT_EQ(log_in(friend_of_ann, "Ann", secret), ErrorCode::login_failed);
  EXPECT_EQ(log_in(friend_of_ann, "Ann", "another horse"), ErrorCode::none);
  EXPECT_EQ(call(3, "x"), ErrorCode::none) << "the manager's session goes on";
}

TEST_F(AccountPageTest, APasswordThatIsSetAnewMeanwhileStaysRight) {
  EXPECT_EQ(change(1, {{}, {}, secret}), ErrorCode::none);
  bench->derives = false;
  EXPECT_EQ(change(2, {{}, {}, secret}), ErrorCode::timed_out) << "it waits";
  EXPECT_EQ(log_in(friend_of_ann, "Ann", secret), ErrorCode::timed_out) << "behind it";
  bench->derives = true;
  EXPECT_TRUE(shown().has_password);
  EXPECT_EQ(look(friend_of_ann), ErrorCode::none);
}

TEST_F(AccountPageTest, NobodyLearnsByAGuessWhichAccountsThereAre) {
  ASSERT_TRUE(ask<EventAppended>(stranger, opening_by(stranger, "Bob")));  // who has no password
  EXPECT_EQ(change(1, {{}, {}, secret}), ErrorCode::none);
  const auto cost_of = [this](const char* name) {
    const auto carried = bench->carried;
    const auto derived = bench->derived;
    EXPECT_EQ(log_in(friend_of_ann, name, "wrong horse"), ErrorCode::login_failed) << name;
    return std::pair(bench->carried - carried, bench->derived - derived);
  };
  const auto cost = cost_of("Ann");
  EXPECT_EQ(cost.second, 1U);
  EXPECT_EQ(cost_of("Bob"), cost);
  EXPECT_EQ(cost_of("nobody"), cost);
}

/// Seen by a directory that leads none of the groups.
TEST_F(AccountPageTest, ANameThatNobodyHasLeadsToAnyGroup) {
  bench->step(follows);
  bool leads_elsewhere = false;
  for (const char* name : {"one", "two", "three", "four", "five", "six", "seven", "eight"}) {
    EXPECT_EQ(log_in(friend_of_ann, name, "wrong horse"), ErrorCode::timed_out) << "it is asked";
    ASSERT_EQ(bench->effects.asks.size(), 1U);
    const auto whose = unpack<Forwarded>(bench->effects.asks[0].envelope);
    bench->step(Answered{bench->effects.asks[0].token, pack({}, ClaimShown{})});
    ASSERT_EQ(bench->effects.asks.size(), 1U);
    const auto login = unpack<Forwarded>(bench->effects.asks[0].envelope);
    ASSERT_TRUE(whose && login);
    leads_elsewhere |= whose.value().group != login.value().group;
  }
  EXPECT_TRUE(leads_elsewhere);
}

TEST_F(AccountPageTest, GuessesEndAfterSomeAlikeForAllNames) {
  EXPECT_EQ(change(1, {{}, {}, secret}), ErrorCode::none);
  for (const char* name : {"Ann", "nobody"}) {
    for (std::size_t guess = 0; guess < AccountGroup::wrong_passwords_max; ++guess) {
      EXPECT_EQ(log_in(stranger, name, "wrong horse"), ErrorCode::login_failed);
    }
    const auto derived = bench->derived;
    EXPECT_EQ(log_in(friend_of_ann, name, secret), ErrorCode::too_many_attempts) << name;
    EXPECT_EQ(bench->derived, derived) << "for no work";
  }
  bench->now += GuessLimit<int>::window;
  EXPECT_EQ(log_in(friend_of_ann, "Ann", secret), ErrorCode::none);
}

TEST_F(AccountPageTest, WhatStrangersGuessKeepsNobodyOutWhoHasBeenIn) {
  EXPECT_EQ(change(1, {{}, {}, secret}), ErrorCode::none);
  EXPECT_EQ(log_in(friend_of_ann, "Ann", secret), ErrorCode::none);
  for (std::size_t guess = 0; guess < AccountGroup::wrong_passwords_max; ++guess) {
    EXPECT_EQ(log_in(stranger, "Ann", "wrong horse"), ErrorCode::login_failed);
  }
  EXPECT_EQ(log_in(stranger, "Ann", secret), ErrorCode::too_many_attempts);
  EXPECT_EQ(log_in(friend_of_ann, "Ann", secret), ErrorCode::none);
}

TEST_F(AccountPageTest, OnePlaceTriesOnlySoManyPasswords) {
  PeerUp up;
  up.peer.node = stranger.id;
  up.peer.role = Role::client;
  up.peer.session = 1;
  up.peer.source = "192.0.2.7";
  bench->step(up);
  for (std::size_t guess = 0; guess < DirectoryMachine::passwords_per_source_max; ++guess) {
    EXPECT_EQ(log_in(stranger, "nobody " + std::to_string(guess), "wrong horse"),
              ErrorCode::login_failed);
  }
  EXPECT_EQ(log_in(stranger, "somebody", "wrong horse"), ErrorCode::too_many_attempts);
  EXPECT_EQ(log_in(friend_of_ann, "somebody", "wrong horse"), ErrorCode::login_failed)
      << "from elsewhere";
}

TEST_F(AccountPageTest, RightPasswordsNeitherUseUpNorResetTheTriesOfAnAddress) {
  ASSERT_EQ(change(1, {{}, {}, secret}), ErrorCode::none);
  for (std::size_t guess = 0; guess < DirectoryMachine::passwords_per_source_max; ++guess) {
    ASSERT_EQ(log_in(stranger, "Ann", secret), ErrorCode::none) << guess;
    ASSERT_EQ(log_in(stranger, "nobody " + std::to_string(guess), secret), ErrorCode::login_failed);
  }
  EXPECT_EQ(log_in(stranger, "somebody", secret), ErrorCode::too_many_attempts);
}

TEST_F(AccountPageTest, LoginsWithoutALeaderUseUpNoTries) {
  bench->leader = {};
  for (std::size_t retry = 0; retry <= DirectoryMachine::passwords_per_source_max; ++retry) {
    ASSERT_EQ(log_in(stranger, "Ann", secret), ErrorCode::no_quorum) << retry;
  }
}

TEST_F(AccountPageTest, ALookAlikeNameFindsTheAccountAndOpensNoOther) {
  ASSERT_EQ(change(1, {{}, {}, secret}), ErrorCode::none);
  for (const auto* name : {"ann ", " Ann", "Ann\u200b"}) {
    EXPECT_EQ(code_of(send(stranger, opening_by(stranger, name))), ErrorCode::value_invalid);
    EXPECT_EQ(log_in(stranger, name, secret), ErrorCode::none);
    EXPECT_EQ(ask<AccountFound>(owner, FindAccount{name, {}}).value().account, account);
  }
}

TEST_F(AccountPageTest, OlderNamesKeepTheirClaimsAndChains) {
  EXPECT_NE(claim_on_name("Ann "), claim_on_name("Ann"));
  EXPECT_EQ(claims_on_typed_name("Ann "),
            (std::vector{claim_on_name("Ann "), claim_on_name("Ann")}));
  EXPECT_TRUE(chain::AccountChain::open(verify_event(opening_by(owner, " a\u200b").event).value()));
  EXPECT_TRUE(append_next(owner, DeviceRenamed{player.id, "phone\xc2\x9b"}));
}

TEST_F(AccountPageTest, WhoWaitsForAPasswordHearsThatTheLeadHasChanged) {
  bench->derives = false;
  EXPECT_EQ(change(1, {"x", {}, secret}), ErrorCode::timed_out) << "it waits";
  bench->step(follows);
  ASSERT_EQ(bench->effects.replies.size(), 1U);
  EXPECT_EQ(bench->effects.replies[0].answer.error().code, ErrorCode::not_leader);
  bench->derives = true;
  bench->step(leads);
  EXPECT_FALSE(shown().has_password) << "what was worked on is of no use any more";
  EXPECT_EQ(change(1, {"x", {}, secret}), ErrorCode::none);
  EXPECT_TRUE(shown().has_password);
}

}  // namespace account_page_test
}  // namespace hearth::directory
