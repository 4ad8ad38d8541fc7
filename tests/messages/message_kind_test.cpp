// Each message states its own number, so these tests keep the whole.

#include "tests/support/message_types.hpp"

#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <cstdint>
#include <fstream>
#include <set>
#include <string>

namespace hearth {
namespace {

template <class... Types>
std::multiset<MessageKind> kinds_of(test::TypeList<Types...> /*list*/) {
  return {Types::kind...};
}

TEST(MessageKind, EveryNamedNumberBelongsToExactlyOneMessage) {
  const auto kinds = kinds_of(test::Messages{});
  for (unsigned number = 1; number <= UINT16_MAX; ++number) {
    const auto kind = static_cast<MessageKind>(number);
    EXPECT_EQ(kinds.count(kind), name_of(kind).empty() ? 0U : 1U) << number;
  }
}

/// The names are keys of drills and of profiles, so renaming a struct must not change them.
TEST(MessageKind, ReleasedNumbersKeepTheirNames) {
  std::ifstream released(HEARTH_SOURCE_DIR "/tests/golden/message_kinds.txt");
  std::uint16_t number = 0;
  int count = 0;
  for (std::string name; released >> number >> name; ++count) {
    EXPECT_EQ(name_of(MessageKind{number}), name) << number;
  }
  EXPECT_GT(count, 90);
}

TEST(MessageKind, RetiredNumbersAreNotReused) {
  for (const int number : {100, 101, 102, 103, 106, 107, 114, 115, 120, 121, 122}) {
    EXPECT_EQ(name_of(static_cast<MessageKind>(number)), "") << number;
  }
}

}  // namespace
}  // namespace hearth
