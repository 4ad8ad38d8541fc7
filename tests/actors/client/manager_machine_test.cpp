#include "actors/client/manager_machine.hpp"

#include "messages/envelope/codec.hpp"
#include "tests/support/account_desk.hpp"

#include <gtest/gtest.h>

#include <deque>
#include <string>

namespace hearth::client {
namespace {

using directory::DeviceKind;
using hearth::testing::ChainBook;
using hearth::testing::identity_of;

NodeId id(std::uint8_t number) {
  NodeId id;
  id.bytes[0] = number;
  return id;
}

const auto owner = identity_of(2);
const auto phone = identity_of(4);
const auto second = identity_of(5);
const directory::Device new_phone{phone.keys, DeviceKind::player, "phone"};

class ManagerMachineTest : public ::testing::Test {
 protected:
  void take(ManagerMachine::Effects effects) {
    for (auto& ask : effects.asks) {
      asks.push_back(std::move(ask));
    }
    for (auto& answer : effects.commands) {
      answers.push_back(std::move(answer));
    }
    timers += effects.timers.size();
  }
  void wish(Wish wish) { take(machine.step(AccountCommand{++wished, std::move(wish)}, {})); }

  Ask asked(MessageKind kind) {
    EXPECT_FALSE(asks.empty());
    auto ask = asks.empty() ? Ask{} : std::move(asks.front());
    asks.pop_front();
    EXPECT_EQ(header_of(ask.envelope).value().kind, kind);
    return ask;
  }
  void answer(const Ask& ask, Result<Envelope> answer) {
    take(machine.step(Answered{ask.token, std::move(answer)}, {}));
  }
  /// The directory tells the chain.
  void tell(const ChainBook& told) {
    const auto ask = asked(directory::FetchChain::kind);
    answer(ask, pack({}, told.page(unpack<directory::FetchChain>(ask.envelope).value().after)));
  }
  void tell() { tell(book); }
  directory::SignedEvent appended() {
    last = asked(directory::AppendEvent::kind);
    return unpack<directory::AppendEvent>(last.envelope).value().event;
  }
  void accept() { answer(last, pack({}, directory::EventAppended{book.account(), 0})); }
  ErrorCode outcome() {
    EXPECT_EQ(answers.size(), 1U);
    const auto result = answers.empty() ? Result<AccountReply>(Error{}) : answers.front().answer;
    answers.clear();
    return result ? ErrorCode::none : result.error().code;
  }

  ChainBook book{owner};
  ManagerMachine machine{owner, {id(1), id(2)}};
  std::deque<Ask> asks;
  std::vector<AccountAnswer> answers;
  std::size_t timers = 0;
  std::uint64_t wished = 0;
  Ask last;
};

TEST_F(ManagerMachineTest, SignsWhatComesNext) {
  wish(EnrolDevice{new_phone});
  tell();
  const auto event = appended();
  EXPECT_EQ(event, book.next(directory::DeviceEnrolled{new_phone}, owner.keys.signing,
                             owner.signing_seed));
  accept();
  EXPECT_EQ(outcome(), ErrorCode::none);
}

TEST_F(ManagerMachineTest, DecidesAndSignsAnewWhenTheAccountHasChanged) {
  wish(EnrolDevice{new_phone});
  tell();
  static_cast<void>(appended());
  book.enrol(second, DeviceKind::manager, owner);
  answer(last, Error{ErrorCode::chain_moved, {}});
  tell();
  const auto event = directory::read_event(appended()).value().event;
  EXPECT_EQ(event.number, 3U);
  EXPECT_EQ(event.previous, book.head());
  accept();
  ASSERT_EQ(answers.size(), 1U);
  EXPECT_EQ(answers[0].tries, 2U);
}

TEST_F(ManagerMachineTest, IsRefusedWhenItWasRevokedMeanwhile) {
  book.enrol(second, DeviceKind::manager, owner);
  wish(RevokeDevice{second.id});
  tell();
  static_cast<void>(appended());
  book.revoke(owner, second);
  answer(last, Error{ErrorCode::chain_moved, {}});
  tell();
  EXPECT_EQ(outcome(), ErrorCode::not_allowed);
}

TEST_F(ManagerMachineTest, WhatMovedAndIsNotToldYetIsWaitedFor) {
  wish(EnrolDevice{new_phone});
  tell();
  static_cast<void>(appended());
  answer(last, Error{ErrorCode::chain_moved, {}});
  tell();
  EXPECT_TRUE(asks.empty());
  EXPECT_EQ(timers, 1U);
  take(machine.step(TimerFired{1}, {}));
  tell();
  EXPECT_FALSE(asks.empty());
}

TEST_F(ManagerMachineTest, TriesAgainWithTheSameEvent) {
  wish(EnrolDevice{new_phone});
  tell();
  const auto first = appended();
  answer(last, Error{ErrorCode::timed_out, {}});
  take(machine.step(TimerFired{1}, {}));
  EXPECT_EQ(appended(), first);
  EXPECT_EQ(last.to, id(2));
}

TEST_F(ManagerMachineTest, LeavesADirectoryThatCannotGoOnAfterFiveRetries) {
  wish(EnrolDevice{new_phone});
  for (int round = 0; round <= 5; ++round) {
    const auto ask = asked(directory::FetchChain::kind);
    EXPECT_EQ(ask.to, id(1));
    answer(ask, Error{ErrorCode::not_leader, {}});
    take(machine.step(TimerFired{1}, {}));
  }
  EXPECT_EQ(asked(directory::FetchChain::kind).to, id(2));
}

TEST_F(ManagerMachineTest, DoesNothingForWhatIsSoAlready) {
  book.add(directory::DeviceEnrolled{new_phone}, owner)
      .enrol(second, DeviceKind::player, owner)
      .revoke(second, owner);
  const std::vector<Wish> wishes{EnrolDevice{new_phone}, RevokeDevice{second.id},
                                 RenameDevice{phone.id, "phone"}};
  for (const auto& each : wishes) {
    wish(each);
    tell();
    EXPECT_EQ(outcome(), ErrorCode::none);
  }
  EXPECT_TRUE(asks.empty());
}

TEST_F(ManagerMachineTest, RefusesWhatTheRulesForbidWithoutAsking) {
  wish(RevokeDevice{owner.id});
  tell();
  EXPECT_EQ(outcome(), ErrorCode::not_allowed);
  wish(RenameDevice{phone.id, "x"});
  tell();
  EXPECT_EQ(outcome(), ErrorCode::device_unknown);
  EXPECT_TRUE(asks.empty());
}

TEST_F(ManagerMachineTest, WhatIsSharedJustSoIsNotSharedTwice) {
  const auto attic = identity_of(9);
  book.enrol(attic, DeviceKind::home, owner);
  const directory::ShareGranted share{AccountId{{7}}, attic.id, {}, 0};
  wish(GrantShare{share});
  tell();
  const auto event = appended();
  book.append(event);
  accept();
  EXPECT_EQ(outcome(), ErrorCode::none);
  const auto number = book.events().size();
  wish(GrantShare{share});
  tell();
  ASSERT_EQ(answers.size(), 1U);
  EXPECT_EQ(std::get<directory::EventAppended>(answers.back().answer.value()).number, number);
  EXPECT_EQ(outcome(), ErrorCode::none);
  wish(RevokeShare{number + 1});
  tell();
  EXPECT_EQ(outcome(), ErrorCode::share_unknown);
  wish(RevokeShare{number});
  EXPECT_EQ(directory::read_event(appended()).value().event.action,
            directory::ChainAction(directory::ShareRevoked{number}));
}

TEST_F(ManagerMachineTest, OneWishAfterTheOther) {
  wish(EnrolDevice{new_phone});
  tell();
  book.append(appended());
  wish(RevokeDevice{phone.id});
  accept();
  EXPECT_EQ(directory::read_event(appended()).value().event.number, 3U);
}

TEST_F(ManagerMachineTest, AChangeThatIsWishedForWhileTheChainComesGoesWithTheOthers) {
  wish(EnrolDevice{new_phone});
  wish(RevokeDevice{phone.id});
  wish(EnrolDevice{new_phone});
  tell();
  const auto first = appended();
  const auto second = appended();
  EXPECT_EQ(directory::read_event(second).value().event.previous, hash_of(first));
  EXPECT_TRUE(asks.empty()) << "a refusal is told by a chain that is newer than the wish";
}

TEST_F(ManagerMachineTest, WishesThatWaitTogetherAreGrantedTogether) {
  wish(ListDevices{});
  wish(EnrolDevice{new_phone});
  wish(RevokeDevice{phone.id});
  wish(EnrolDevice{new_phone});
  wish(ListDevices{});
  tell();
  EXPECT_EQ(outcome(), ErrorCode::none);
  const auto first = appended();
  const auto one = last;
  const auto event = directory::read_event(appended()).value().event;
  EXPECT_EQ(event.number, 3U);
  EXPECT_EQ(event.previous, hash_of(first));
  tell();
  EXPECT_EQ(outcome(), ErrorCode::none) << "the second list does not wait";
  book.append(first);
  EXPECT_TRUE(asks.empty()) << "whether a device may come again is decided when both are in";
  answer(last, Error{ErrorCode::chain_moved, {}});
  EXPECT_TRUE(asks.empty());
  last = one;
  accept();
  EXPECT_EQ(outcome(), ErrorCode::none);
  tell();
  EXPECT_EQ(directory::read_event(appended()).value().event.previous, book.head());
}

TEST_F(ManagerMachineTest, OpensAnAccountWhereThereIsNone) {
  const directory::Device device{owner.keys, DeviceKind::manager, "pc"};
  const CreateAccount create{"demo", hearth::testing::recovery_key, device};
  wish(create);
  answer(asked(directory::FetchChain::kind), Error{ErrorCode::device_unknown, {}});
  EXPECT_EQ(appended(), book.events()[0].event);
  accept();
  EXPECT_EQ(outcome(), ErrorCode::none);
  wish(CreateAccount{"Demo", {}, device});
  tell();
  EXPECT_EQ(outcome(), ErrorCode::none) << "it is there";
  wish(CreateAccount{"another", {}, device});
  tell();
  EXPECT_EQ(outcome(), ErrorCode::device_exists);
}

TEST_F(ManagerMachineTest, AChangeThatComesBeforeItsAccountIsMadeAgain) {
  const Error unknown{ErrorCode::device_unknown, {}};
  const Error no_quorum{ErrorCode::no_quorum, {}};
  const directory::Device pc{owner.keys, DeviceKind::manager, "pc"};
  wish(CreateAccount{"demo", hearth::testing::recovery_key, pc});
  wish(EnrolDevice{new_phone});
  answer(asked(directory::FetchChain::kind), no_quorum);
  take(machine.step(TimerFired{1}, {}));
  answer(asked(directory::FetchChain::kind), unknown);
  ASSERT_EQ(asks.size(), 2U);
  const auto opening = asked(directory::AppendEvent::kind);
  const auto enrolment = asked(directory::AppendEvent::kind);
  answer(opening, no_quorum);
  answer(enrolment, unknown);
  EXPECT_TRUE(answers.empty());
  take(machine.step(TimerFired{1}, {}));
  static_cast<void>(appended());
  accept();
  EXPECT_EQ(outcome(), ErrorCode::none);
  tell();
  static_cast<void>(appended());
  accept();
  EXPECT_EQ(outcome(), ErrorCode::none);
}

TEST_F(ManagerMachineTest, ClosesAnAccountForGood) {
  wish(CloseAccount{});
  tell();
  EXPECT_EQ(appended(),
            book.next(directory::AccountClosed{}, owner.keys.signing, owner.signing_seed));
  accept();
  EXPECT_EQ(outcome(), ErrorCode::none);
  book.close(owner);
  wish(CloseAccount{});
  tell();
  EXPECT_EQ(outcome(), ErrorCode::none) << "it is so";
  wish(ListDevices{});
  tell();
  EXPECT_EQ(outcome(), ErrorCode::account_closed);
}

TEST_F(ManagerMachineTest, RecoversWithTheKey) {
  const auto seed = hearth::testing::recovery_seed;
  ManagerMachine fresh(second, {id(1)});
  machine = std::move(fresh);
  wish(RecoverAccount{seed, {second.keys, DeviceKind::manager, "new"}});
  const auto request = unpack<directory::FetchChain>(asks.front().envelope).value();
  EXPECT_TRUE(directory::verify_recovery_request(second.id, request.recovery, request.proof));
  tell();
  const auto event = directory::verify_event(appended());
  ASSERT_TRUE(event);
  EXPECT_EQ(event.value().event.signer, hearth::testing::recovery_key);
}

TEST_F(ManagerMachineTest, WantsNewKeysWhereItWasAManagerBeforeARecovery) {
  book.recover(directory::DeviceEnrolled{{phone.keys, DeviceKind::manager, "the thief's"}});
  wish(RecoverAccount{hearth::testing::recovery_seed, {owner.keys, DeviceKind::manager, "again"}});
  tell();
  EXPECT_EQ(outcome(), ErrorCode::device_exists);
}

TEST_F(ManagerMachineTest, BelievesNoOtherHistoryAndNoShorterOne) {
  book.enrol(phone, DeviceKind::player, owner);
  wish(ListDevices{});
  tell();
  EXPECT_EQ(outcome(), ErrorCode::none);
  wish(ListDevices{});
  tell(ChainBook(owner));
  EXPECT_EQ(outcome(), ErrorCode::chain_forked);
  EXPECT_EQ(hash_of(appended()), book.head()) << "it hands back what the directory lacks";
  ChainBook evil(owner);
  evil.enrol(second, DeviceKind::manager, owner);
  wish(ListDevices{});
  tell(evil);
  EXPECT_EQ(outcome(), ErrorCode::chain_forked);
}

TEST_F(ManagerMachineTest, HandsBackItsOwnAcknowledgedEventInsteadOfSigningAnotherOfThatNumber) {
  wish(EnrolDevice{new_phone});
  tell();
  const auto lost = appended();
  accept();
  EXPECT_EQ(outcome(), ErrorCode::none);
  wish(ListDevices{});
  tell();
  EXPECT_EQ(outcome(), ErrorCode::chain_forked);
  EXPECT_EQ(appended(), lost);
}

TEST_F(ManagerMachineTest, ListsItsOwnEventsWithTheTimesThatTheDirectoryRecorded) {
  wish(EnrolDevice{new_phone});
  tell();
  book.append(appended());
  accept();
  EXPECT_EQ(outcome(), ErrorCode::none);
  wish(ListEvents{});
  tell();
  ASSERT_EQ(answers.size(), 1U);
  EXPECT_EQ(std::get<EventsListed>(answers[0].answer.value()).events, book.events());
}

TEST_F(ManagerMachineTest, HoldsTheDirectoriesToWhatAnEarlierLifeVerified) {
  book.enrol(phone, DeviceKind::player, owner);
  machine = ManagerMachine(owner, {id(1)}, chain::ChainPin{book.account(), 2, book.head()});
  wish(ListDevices{});
  tell(ChainBook(owner));
  ASSERT_EQ(answers.size(), 1U);
  EXPECT_FALSE(answers[0].pin) << "the next life would believe the shorter one";
  EXPECT_EQ(outcome(), ErrorCode::chain_forked);
  wish(ListDevices{});
  tell();
  ASSERT_EQ(answers.size(), 1U);
  EXPECT_EQ(answers[0].pin, (chain::ChainPin{book.account(), 2, book.head()}));
  EXPECT_EQ(outcome(), ErrorCode::none);
}

TEST_F(ManagerMachineTest, SaysNoToADevice) {
  const AccountCommand command{1, DirectoryQuestion{directory::RefusePairing{"AAAAAA"}}};
  take(machine.step(command, {}));
  const auto ask = asked(directory::RefusePairing::kind);
  EXPECT_EQ(unpack<directory::RefusePairing>(ask.envelope).value().code, "AAAAAA");
  answer(ask, pack({}, Accepted{}));
  EXPECT_EQ(outcome(), ErrorCode::none);
}

TEST_F(ManagerMachineTest, ShowsWhatTheAccountHasUsed) {
  const directory::UsageShown shown{24'312, {100, 10}, 500, 0, {}};
  const AccountCommand command{1, DirectoryQuestion{directory::AccountQuota{}}};
  const auto token = machine.step(command, {}).asks.at(0).token;
  const auto replies = machine.step(Answered{token, pack({}, shown)}, {}).commands;
  ASSERT_EQ(replies.size(), 1U);
  EXPECT_EQ(std::get<directory::UsageShown>(replies[0].answer.value()), shown);
}

// ---- how long it tries ----

constexpr Millis budget{10'000};
constexpr Instant in_time{budget - Millis(1)};
constexpr Instant too_late{budget};

TEST_F(ManagerMachineTest, SaysInTimeThatThereIsNoMajority) {
  take(machine.step(AccountCommand{1, Wish{ListDevices{}}, budget}, {}));
  answer(asked(directory::FetchChain::kind), Error{ErrorCode::no_quorum, {}});
  take(machine.step(TimerFired{1}, in_time));
  answer(asked(directory::FetchChain::kind), Error{ErrorCode::unreachable, {}});
  take(machine.step(TimerFired{2}, in_time));
  EXPECT_TRUE(answers.empty());
  take(machine.step(TimerFired{2}, too_late));
  EXPECT_EQ(outcome(), ErrorCode::no_quorum) << "it says more than that another one is gone";
}

TEST_F(ManagerMachineTest, SaysThatAChangeMayHaveHappened) {
  take(machine.step(AccountCommand{1, Wish{EnrolDevice{new_phone}}, budget}, {}));
  tell();
  static_cast<void>(appended());
  answer(last, Error{ErrorCode::timed_out, {}});
  take(machine.step(TimerFired{1}, in_time));
  static_cast<void>(appended());
  answer(last, Error{ErrorCode::no_quorum, {}});
  take(machine.step(TimerFired{2}, too_late));
  EXPECT_EQ(outcome(), ErrorCode::outcome_unknown);
}

TEST_F(ManagerMachineTest, GoesOnWithOthersWhenACommandIsOver) {
  take(machine.step(AccountCommand{1, Wish{ListDevices{}}, budget}, {}));
  const auto late = asked(directory::FetchChain::kind);
  take(machine.step(TimerFired{2}, too_late));
  EXPECT_EQ(outcome(), ErrorCode::timed_out);
  wish(ListDevices{});
  answer(late, pack({}, book.page(0)));
  EXPECT_TRUE(answers.empty()) << "it was asked before the wish was there";
  tell();
  EXPECT_EQ(outcome(), ErrorCode::none);
}

TEST_F(ManagerMachineTest, AsksTwoDirectoriesForAnAccountWhereOneIsSilent) {
  const DirectoryQuestion question{directory::FindAccount{"ann", {}}};
  take(machine.step(AccountCommand{1, question, budget}, {}));
  const auto first = asked(directory::FindAccount::kind);
  take(machine.step(TimerFired{2}, Instant{HedgedReads::patience_most}));
  const auto second = asked(directory::FindAccount::kind);
  EXPECT_EQ(first.to, id(1));
  EXPECT_EQ(second.to, id(2));
  answer(second, pack({}, directory::AccountFound{book.account(), "ann"}));
  EXPECT_EQ(outcome(), ErrorCode::none);
  answer(first, pack({}, directory::AccountFound{book.account(), "ann"}));
  take(machine.step(TimerFired{2}, too_late));
  EXPECT_TRUE(answers.empty());
}

TEST_F(ManagerMachineTest, WhatIsAnsweredIsNotAskedAgainWhateverComesLate) {
  const Instant slow{HedgedReads::patience_most};
  const Result<Envelope> overloaded = Error{ErrorCode::overloaded, {}};
  take(machine.step(AccountCommand{1, DirectoryQuestion{directory::FindAccount{"ann", {}}}}, {}));
  const auto first = asked(directory::FindAccount::kind);
  take(machine.step(TimerFired{2}, slow));
  const auto second = asked(directory::FindAccount::kind);
  answer(first, overloaded);
  take(machine.step(TimerFired{1}, slow));
  const auto again = asked(directory::FindAccount::kind);
  answer(second, overloaded);
  answer(again, pack({}, directory::AccountFound{book.account(), "ann"}));
  EXPECT_EQ(outcome(), ErrorCode::none);
  take(machine.step(TimerFired{1}, slow));
  EXPECT_TRUE(asks.empty());
}

TEST_F(ManagerMachineTest, HasMorePatienceWithTheNextDirectoryThanWithASilentOne) {
  wish(EnrolDevice{new_phone});
  const auto first = asked(directory::FetchChain::kind);
  answer(first, Error{ErrorCode::timed_out, {}});
  take(machine.step(TimerFired{1}, {}));
  const auto second = asked(directory::FetchChain::kind);
  EXPECT_EQ(second.to, id(2));
  EXPECT_GT(second.budget, first.budget);
}

}  // namespace
}  // namespace hearth::client
