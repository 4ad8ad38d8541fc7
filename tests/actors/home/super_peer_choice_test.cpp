#include "actors/home/super_peer_choice.hpp"

#include "messages/link/frame.hpp"

#include <gtest/gtest.h>
#include <range/v3/algorithm/copy_if.hpp>
#include <range/v3/algorithm/find.hpp>

#include <functional>
#include <iterator>
#include <set>
#include <utility>
#include <vector>

namespace hearth::home {
namespace {

NodeId node(std::uint8_t number) {
  NodeId id{};
  id.bytes.fill(number);
  return id;
}

/// All in one region, and as near as each other.
Neighbourhood around(const std::vector<std::uint8_t>& numbers) {
  std::vector<PlacedNode> places;
  for (const auto number : numbers) {
    places.push_back({node(number), "eu"});
  }
  return Neighbourhood(std::move(places));
}

class SuperPeerChoiceTest : public ::testing::Test {
 protected:
  /// Reviews twice a second, as the home does, for `time`.
  void pass(Millis time) {
    const auto is_up = [this](const NodeId& id) { return up.contains(id); };
    for (const auto end = now + time; now < end; now += Millis(500)) {
      const auto before = choice.chosen();
      choice.review(is_up, is_up, now);
      const auto after = choice.chosen();
      ranges::copy_if(after, std::back_inserter(stand_ins), isnt_in(before));
      ranges::copy_if(before, std::back_inserter(let_go), isnt_in(after));
    }
  }

  static std::function<bool(const NodeId&)> isnt_in(const std::vector<NodeId>& nodes) {
    return [&nodes](const NodeId& id) { return ranges::find(nodes, id) == nodes.end(); };
  }

  SuperPeerChoice choice{around({1, 2, 3, 4, 5})};
  std::set<NodeId> up{node(1), node(2)};
  std::vector<NodeId> stand_ins;
  std::vector<NodeId> let_go;
  Instant now{};
};

TEST_F(SuperPeerChoiceTest, StaysWithTheNearestTwo) {
  EXPECT_EQ(choice.chosen(), (std::vector{node(1), node(2)}));
  pass(std::chrono::hours(1));
  EXPECT_TRUE(stand_ins.empty());
  EXPECT_TRUE(let_go.empty());
}

TEST_F(SuperPeerChoiceTest, TakesNoNoticeOfAShortLoss) {
  up.erase(node(1));
  pass(SuperPeerChoice::patience);
  up.insert(node(1));
  pass(Millis(500));
  EXPECT_TRUE(stand_ins.empty());
}

TEST_F(SuperPeerChoiceTest, HurriesOnlyWhileItIsCutOff) {
  up = {node(1)};
  pass(2 * SuperPeerChoice::patience + Millis(500));
  EXPECT_EQ(stand_ins, (std::vector{node(3), node(4)}));
}

TEST_F(SuperPeerChoiceTest, WaitsForACandidateThatHasNamedATime) {
  up = {node(1)};
  choice.expect(node(2), Millis(20'000), now);
  pass(Millis(20'000));
  EXPECT_TRUE(stand_ins.empty());
  pass(2 * SuperPeerChoice::patience + Millis(500));
  EXPECT_FALSE(stand_ins.empty()) << "it has not answered at that time";
}

TEST_F(SuperPeerChoiceTest, DoesNotWaitForEverForOneThatKeepsNamingLaterTimes) {
  up = {node(1)};
  const auto end = now + SuperPeerChoice::expected_for + SuperPeerChoice::patience;
  while (now <= end) {
    choice.expect(node(2), Millis(25'000), now);
    pass(Millis(500));
  }
  EXPECT_FALSE(stand_ins.empty());
}

TEST_F(SuperPeerChoiceTest, WaitsForNobodyOnceItsLastOneHasFailed) {
  up = {node(1)};
  choice.expect(node(2), Millis(20'000), now);
  pass(Millis(5000));
  up.clear();
  pass(Millis(1500));
  EXPECT_GE(stand_ins.size(), 2U);
}

TEST_F(SuperPeerChoiceTest, StopsDiallingFurtherStandInsOnceTwoAreConnected) {
  up = {node(1)};
  pass(3 * SuperPeerChoice::patience + Millis(500));
  ASSERT_EQ(choice.chosen().size(), 5U);
  up = {node(1), node(3), node(5)};
  pass(Millis(500));
  EXPECT_EQ(choice.chosen(), (std::vector{node(1), node(2), node(3), node(5)}));
}

TEST_F(SuperPeerChoiceTest, KeepsDiallingALostStandInThatTicketsMayName) {
  up = {node(3)};
  pass(SuperPeerChoice::patience);
  up = {node(1), node(2)};
  pass(SuperPeerChoice::calm / 2);
  EXPECT_EQ(choice.chosen(), (std::vector{node(1), node(2), node(3)}));
  pass(SuperPeerChoice::calm);
  EXPECT_EQ(choice.chosen(), (std::vector{node(1), node(2)}));
}

TEST_F(SuperPeerChoiceTest, AddsOneAfterTheOtherUntilTwoAreConnected) {
  up.clear();
  pass(2 * SuperPeerChoice::patience_alone + Millis(500));
  EXPECT_EQ(stand_ins, (std::vector{node(3), node(4)}));
  up = {node(3), node(4)};
  pass(std::chrono::hours(1));
  EXPECT_EQ(stand_ins.size(), 2U);
  EXPECT_TRUE(let_go.empty());
}

TEST_F(SuperPeerChoiceTest, LetsStandInsGoOnceNearerOnesAreEnoughForAWhile) {
  up.clear();
  pass(2 * SuperPeerChoice::patience_alone + Millis(500));
  up = {node(1), node(3), node(4)};
  pass(SuperPeerChoice::calm);
  EXPECT_TRUE(let_go.empty());
  EXPECT_TRUE(choice.is_being_left(node(4)));
  EXPECT_FALSE(choice.is_being_left(node(3)));
  pass(Millis(500));
  EXPECT_EQ(let_go, (std::vector{node(4)}));
  up = {node(1), node(2), node(3)};
  pass(SuperPeerChoice::calm + Millis(500));
  EXPECT_EQ(let_go, (std::vector{node(4), node(3)}));
}

TEST_F(SuperPeerChoiceTest, YieldsToOtherHomesWhenItReturnsToABusySuperPeer) {
  up.clear();
  pass(Millis(5000));
  up = {node(4)};
  choice.met(node(4), Millis(10), SuperPeerChoice::load_busy, now);
  pass(SuperPeerChoice::yield_for);
  EXPECT_EQ(choice.connected(), std::vector{node(4)});
  pass(Millis(10'000));
  EXPECT_EQ(choice.connected().size(), 3U);
}

TEST_F(SuperPeerChoiceTest, YieldsAfterBeingSentAwayOnlyIfItHasLostThatSuperPeerToo) {
  for (const bool is_still_attached : {true, false}) {
    for (const auto waited : {Millis(2000), Millis(5000), Millis(40'000)}) {
      choice = SuperPeerChoice(around({1, 2, 3, 4, 5}));
      up = {node(2)};
      pass(Millis(500));
      choice.close(node(2), now);
      if (!is_still_attached) {
        up.clear();
      }
      pass(waited);
      up.insert(node(3));
      choice.met(node(3), Millis(10), SuperPeerChoice::load_busy, now);
      EXPECT_EQ(choice.connected() == std::vector{node(3)}, !is_still_attached) << waited.count();
    }
  }
}

TEST_F(SuperPeerChoiceTest, StopsYieldingWhenItIsCutOffAgainOrSentAway) {
  for (const bool is_sent_away : {false, true}) {
    up.clear();
    pass(Millis(5000));
    up = {node(4)};
    choice.met(node(4), Millis(10), SuperPeerChoice::load_busy, now);
    ASSERT_EQ(choice.connected().size(), 1U);
    if (is_sent_away) {
      choice.close(node(4), now);
    } else {
      up.clear();
    }
    pass(Millis(500));
    EXPECT_GE(choice.connected().size(), 2U);
  }
}

TEST_F(SuperPeerChoiceTest, DoesNotYieldAfterAShortLoss) {
  up.clear();
  pass(Millis(500));
  choice.met(node(1), Millis(10), SuperPeerChoice::load_busy, now);
  EXPECT_GE(choice.connected().size(), 2U);
}

TEST_F(SuperPeerChoiceTest, LeavesAClosedOneOnceItIsAttachedToOthers) {
  choice.close(node(1), now);
  EXPECT_EQ(choice.chosen(), (std::vector{node(2), node(3), node(1)}));
  EXPECT_TRUE(choice.is_being_left(node(1)));
  pass(Millis(2000));
  EXPECT_TRUE(let_go.empty());
  up.insert(node(3));
  pass(Millis(500));
  EXPECT_EQ(let_go, std::vector{node(1)});
  EXPECT_EQ(choice.chosen(), (std::vector{node(2), node(3)}));
}

TEST_F(SuperPeerChoiceTest, ComesBackToAClosedOneAfterAWhile) {
  up.insert(node(3));
  choice.close(node(1), now);
  pass(SuperPeerChoice::closed_for);
  EXPECT_EQ(choice.chosen(), (std::vector{node(2), node(3)}));
  pass(Millis(500));
  EXPECT_EQ(choice.chosen(), (std::vector{node(1), node(2), node(3)}));
  pass(SuperPeerChoice::calm + Millis(500));
  EXPECT_EQ(choice.chosen(), (std::vector{node(1), node(2)}));
}

TEST_F(SuperPeerChoiceTest, IsNotContentWithOneForLong) {
  choice.replace({{node(1), "eu"}, {node(2), "eu"}});
  choice.close(node(1), now);
  pass(SuperPeerChoice::closed_for_want);
  EXPECT_EQ(choice.chosen(), std::vector{node(2)});
  pass(Millis(500));
  EXPECT_EQ(choice.chosen(), (std::vector{node(1), node(2)}));
}

TEST_F(SuperPeerChoiceTest, StaysWhereNoOtherIsLeft) {
  SuperPeerChoice two{around({1, 2})};
  two.close(node(1), now);
  EXPECT_EQ(two.chosen(), (std::vector{node(2), node(1)}));
  two.close(node(2), now);
  EXPECT_EQ(two.chosen(), (std::vector{node(1), node(2)}));
  two.open(node(1));
  EXPECT_EQ(two.chosen(), std::vector{node(1)}) << "the first that takes it again is enough";
}

TEST_F(SuperPeerChoiceTest, KeepsAStandInWhileANearerOneHasJustComeBack) {
  up.clear();
  pass(2 * SuperPeerChoice::patience_alone + Millis(500));
  up = {node(1), node(3), node(4)};
  pass(SuperPeerChoice::calm - Millis(500));
  up.insert(node(2));
  pass(SuperPeerChoice::calm);
  EXPECT_TRUE(let_go.empty());
  pass(Millis(500));
  EXPECT_EQ(let_go, (std::vector{node(3), node(4)}));
}

TEST_F(SuperPeerChoiceTest, AsksForNoMoreThanThereAre) {
  up.clear();
  pass(std::chrono::hours(1));
  EXPECT_EQ(stand_ins, (std::vector{node(3), node(4), node(5)}));
  SuperPeerChoice none{around({})};
  EXPECT_TRUE(none.chosen().empty());
  const auto nobody = [](const NodeId&) { return false; };
  none.review(nobody, nobody, now);
  EXPECT_TRUE(none.chosen().empty());
}

TEST_F(SuperPeerChoiceTest, KeepsThoseThatItHasThroughANewList) {
  SuperPeerChoice choice{around({1, 2, 3, 4})};
  choice.replace({{node(5), "eu"}, {node(1), "eu"}, {node(6), "eu"}, {node(2), "eu"}});
  EXPECT_EQ(choice.chosen(), (std::vector{node(5), node(1), node(2)}));
  choice.replace({{node(7), "eu"}, {node(8), "eu"}, {node(9), "eu"}});
  EXPECT_EQ(choice.chosen(), (std::vector{node(7), node(8)}));
  choice.replace({});
  EXPECT_TRUE(choice.chosen().empty());
}

TEST_F(SuperPeerChoiceTest, MeetsItsOtherChoicesForAMomentAndMovesToTheBetterOne) {
  choice = SuperPeerChoice(Neighbourhood({{node(1), "eu"}, {node(2), "us"}, {node(3), "eu"}}));
  EXPECT_EQ(choice.connected(), choice.chosen());
  pass(Millis(500));
  EXPECT_EQ(choice.connected(), (std::vector{node(1), node(2), node(3)}));
  EXPECT_FALSE(choice.is_chosen(node(3)));
  choice.met(node(1), Millis(10), 5000, now);
  choice.met(node(2), Millis(90), 0, now);
  choice.met(node(3), Millis(10), 1000, now);
  EXPECT_EQ(choice.chosen(), (std::vector{node(3), node(2), node(1)}));
  up.insert(node(3));
  pass(SuperPeerChoice::calm + Millis(1000));
  EXPECT_EQ(let_go, std::vector{node(1)});
}

TEST_F(SuperPeerChoiceTest, DoesNotGoBackAndForth) {
  choice = SuperPeerChoice(Neighbourhood({{node(1), "eu"}, {node(2), "us"}, {node(3), "eu"}}));
  choice.met(node(1), Millis(10), 5000, now);
  choice.met(node(3), Millis(10), 1000, now);
  up = {node(2), node(3)};
  pass(SuperPeerChoice::calm + Millis(1000));
  choice.met(node(3), Millis(10), 4900, now);
  EXPECT_EQ(choice.chosen(), (std::vector{node(3), node(2)})) << "it has not more than the other";
  choice.close(node(3), now);
  up = {node(1), node(2)};
  pass(SuperPeerChoice::closed_for + SuperPeerChoice::calm);
  EXPECT_EQ(choice.chosen(), (std::vector{node(1), node(2)}));
}

TEST_F(SuperPeerChoiceTest, LooksForWhoDoesNotAnswerSeldom) {
  choice = SuperPeerChoice(Neighbourhood({{node(1), "eu"}, {node(2), "us"}, {node(3), "ap"}}));
  choice.met(node(1), Millis(10), 0, now);
  choice.met(node(2), Millis(10), 0, now);
  pass(Millis(500));
  EXPECT_EQ(choice.connected().back(), node(3));
  EXPECT_FALSE(choice.is_settled());
  pass(Millis(3000));
  EXPECT_EQ(choice.connected(), (std::vector{node(1), node(2)}));
  EXPECT_TRUE(choice.is_settled());
  pass(SuperPeerChoice::closed_for - Millis(10'000));
  EXPECT_EQ(choice.connected().size(), 2U);
  pass(Millis(10'500));
  EXPECT_EQ(choice.connected().back(), node(3));
}

TEST_F(SuperPeerChoiceTest, ReturnsToOneThatSentItAwayIfNoOtherAnswers) {
  choice = SuperPeerChoice(around({1, 2, 3}));
  up = {node(2), node(3)};
  choice.close(node(1), now);
  pass(Millis(5000));
  EXPECT_FALSE(choice.is_chosen(node(1)));
  up.clear();
  pass(Millis(5000));
  EXPECT_TRUE(choice.is_chosen(node(1)));
}

TEST_F(SuperPeerChoiceTest, DoesNotStayAtACrowdedOneWhereThereAreOthers) {
  choice.met(node(1), Millis(10), link::load_crowded, now);
  EXPECT_EQ(choice.chosen(), (std::vector{node(2), node(3), node(1)}));
  SuperPeerChoice two{around({1, 2})};
  two.met(node(1), Millis(10), link::load_crowded, now);
  EXPECT_EQ(two.chosen(), (std::vector{node(1), node(2)})) << "no other is left";
}

}  // namespace
}  // namespace hearth::home
