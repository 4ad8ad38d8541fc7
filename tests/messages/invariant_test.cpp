#include "messages/base/invariant.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace hearth {
namespace {

class InvariantInProduction : public ::testing::Test {
 public:
  static std::vector<std::string>& logged() {
    static std::vector<std::string> lines;
    return lines;
  }

  void SetUp() override {
    logged().clear();
    set_invariants_fatal(false);
    set_invariant_log([](const std::string& message) { logged().push_back(message); });
  }
  void TearDown() override {
    set_invariant_log(nullptr);
    set_invariants_fatal();
  }
};

TEST_F(InvariantInProduction, LogsEachPlaceOnceCountsEveryFailureAndGoesOn) {
  const auto before = broken_invariants();
  for (int open = 0; open < 4; ++open) {
    EXPECT_EQ(HEARTH_INVARIANT(open == 0), open == 0);
  }
  EXPECT_EQ(broken_invariants() - before, 3U);
  EXPECT_THAT(logged(), ::testing::ElementsAre(::testing::EndsWith(": open == 0")));
}

TEST_F(InvariantInProduction, WalksNoTable) {
  int walks = 0;
  HEARTH_SLOW_INVARIANT(++walks == 0);
  EXPECT_EQ(walks, 0);
}

TEST(InvariantInTests, AbortsAndNamesTheSeed) {
  const auto fail = [](int open) {
    set_invariant_seed(7);
    HEARTH_INVARIANT(open == 0);
  };
  EXPECT_DEATH(fail(1), "invariant_test.cpp:[0-9]+ on seed 7: open == 0");
}

TEST(InvariantInTests, WalksTables) {
  const std::vector<int> table{1};
  EXPECT_DEATH(HEARTH_SLOW_INVARIANT(table.empty()), "table.empty");
}

}  // namespace
}  // namespace hearth
