// Which homes a client believes in: those that the account's verified chain names.

#include "messages/home/library_question.hpp"
#include "tests/support/client_bench.hpp"

namespace hearth::client {
namespace {

using namespace testing;

using ClientChain = ClientBench;

TEST_F(ClientChain, AHomeThatTheChainDoesNotNameIsNone) {
  open_session();
  tick(HomesSchedule::period_in_use);
  list({{attic.keys, {relay_a.id}}, {cellar.keys, {relay_a.id}}});
  ask_ui(1, AskHome{cellar.id, home::ShowItem{}});
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_EQ(answer_to(1)->error().code, ErrorCode::home_unknown);
}

TEST_F(ClientChain, AChainThatNobodyMaySignChangesNothing) {
  open_session();
  tick(HomesSchedule::period_in_use);
  const auto good = book;
  book.append(book.next(directory::DeviceEnrolled{{cellar.keys, directory::DeviceKind::home, "x"}},
                        owner.keys.signing, cellar.signing_seed));
  list({{cellar.keys, {relay_a.id}}});
  ask_ui(1, AskHome{attic.id, home::BrowseItems{{}, {}, 10}});
  EXPECT_TRUE(asked(home::BrowseItems::kind)) << "the home that it has is still asked";
  book = good;
  tick(3s);
  list({{attic.keys, {relay_a.id, relay_b.id}}});
  EXPECT_FALSE(asked(directory::FetchChain::kind));
}

TEST_F(ClientChain, ADeletedAccountHasNoHomes) {
  open_session();
  tick(HomesSchedule::period_in_use);
  book.close(owner);
  refuse(directory::ListHomes::kind, ErrorCode::account_closed);
  answer(directory::FetchChain::kind, book.page(3));
  ask_ui(1, AskHome{attic.id, home::ShowItem{}});
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_EQ(answer_to(1)->error().code, ErrorCode::home_unknown);
  EXPECT_TRUE(last_order<LetGo>()) << "it needs no super-peer any more";
}

TEST_F(ClientChain, AHomeThatKnowsLessHearsTheRest) {
  open_session();
  ask_ui(1, ShowHomes{});
  answer(home::DescribeHome::kind,
         home::HomeDescribed{"Attic", {}, 1, hash_of(book.events()[0].event)});
  const auto handed = asked(home::HandEvents::kind);
  ASSERT_TRUE(handed);
  EXPECT_EQ(handed->to, attic.id);
  EXPECT_EQ(unpack<home::HandEvents>(handed->envelope).value().events.size(), 2U);
}

TEST_F(ClientChain, AHomeThatWasToldAnotherHistoryHearsThisOne) {
  open_session();
  ask_ui(1, ShowHomes{});
  const auto length = book.events().size();
  answer(home::DescribeHome::kind,
         home::HomeDescribed{"Attic", {}, length, hash_of(book.events()[0].event)});
  const auto handed = asked(home::HandEvents::kind);
  ASSERT_TRUE(handed);
  const auto events = unpack<home::HandEvents>(handed->envelope).value().events;
  ASSERT_EQ(events.size(), 1U);
  EXPECT_EQ(events[0], book.events().back()) << "it has another one of that number";
  EXPECT_EQ(std::get<HomesView>(answer_to(1)->value()).homes.at(0).account_sequence, 0U);
}

TEST_F(ClientChain, AHomeThatKnowsAsMuchHearsNothing) {
  open_session();
  ask_ui(1, ShowHomes{});
  answer(
      home::DescribeHome::kind,
      home::HomeDescribed{"Attic", {}, book.events().size(), hash_of(book.events().back().event)});
  EXPECT_FALSE(asked(home::HandEvents::kind));
  EXPECT_EQ(std::get<HomesView>(answer_to(1)->value()).homes.at(0).account_sequence,
            book.events().size());
}

}  // namespace
}  // namespace hearth::client
