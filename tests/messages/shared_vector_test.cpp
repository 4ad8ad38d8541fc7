#include "messages/base/shared_vector.hpp"

#include <gtest/gtest.h>

namespace hearth {
namespace {

TEST(SharedVector, CopiesShareTheirElementsUntilOneIsEdited) {
  const SharedVector<int> first{1, 2};
  auto second = first;
  EXPECT_EQ(&second.front(), &first.front());
  second[0] = 3;
  EXPECT_EQ(first, (SharedVector<int>{1, 2}));
  EXPECT_EQ(second, (SharedVector<int>{3, 2}));
}

TEST(SharedVector, IsEmptyUntilItGetsAnElement) {
  SharedVector<int> numbers;
  const auto before = numbers;
  numbers.push_back(1);
  EXPECT_TRUE(before.empty());
  EXPECT_EQ(numbers.size(), 1U);
}

}  // namespace
}  // namespace hearth
