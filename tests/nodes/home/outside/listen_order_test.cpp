#include "nodes/home/outside/listen_order.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace hearth::outside::listen_order_test {

using Blame = ListenOrder::Blame;
using Step = ListenOrder::Step;
using Names = std::vector<std::string>;

TEST(ListenOrder, AServerThatRefusesEverythingLosesNoListen) {
  ListenOrder order({"a", "b", "c"});
  for (int round = 0; round < 20; ++round) {
    EXPECT_NE(order.note_failure(order.next(100), Blame::refused), Step::drop);
  }
  EXPECT_EQ(order.size(), 3U);
  EXPECT_EQ(order.note_failure(order.next(100), Blame::refused), Step::pause);
}

TEST(ListenOrder, AnOutageKeepsTheOrder) {
  ListenOrder order({"a", "b"});
  EXPECT_EQ(order.note_failure(order.next(1), Blame::none), Step::pause);
  EXPECT_EQ(order.next(100), (Names{"a", "b"}));
}

TEST(ListenOrder, ARefusedListenIsDroppedOnceAnotherHasArrived) {
  ListenOrder order({"a", "b"});
  EXPECT_EQ(order.note_failure(order.next(100), Blame::refused), Step::go_on);
  EXPECT_EQ(order.note_failure(order.next(100), Blame::refused), Step::go_on);
  ASSERT_EQ(order.next(100), Names{"b"});
  order.note_arrival({"b"});
  EXPECT_EQ(order.note_failure(order.next(100), Blame::refused), Step::drop);
  EXPECT_EQ(order.size(), 0U);
}

TEST(ListenOrder, AListenThatCrashesTheServerHoldsBackNoOtherAndLeavesAtLast) {
  ListenOrder order({"a"});
  EXPECT_EQ(order.note_failure({"a"}, Blame::suspected), Step::pause);
  for (const std::string name : {"b", "c", "d", "e", "f"}) {
    order.add(name);
    ASSERT_EQ(order.next(1), Names{name});
    order.note_arrival({name});
    EXPECT_EQ(order.note_failure(order.next(1), Blame::suspected),
              name == "f" ? Step::drop : Step::pause);
  }
}

}  // namespace hearth::outside::listen_order_test
