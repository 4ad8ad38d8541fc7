// Which directory a home asks for its account's events.

#include "tests/support/home_bench.hpp"

#include <gtest/gtest.h>

namespace hearth::home_testing {
namespace {

class HomeDirectory : public HomeMachineTest {
 protected:
  void SetUp() override {
    come_up();
    NodesListed listed;
    listed.nodes = nodes();
    listed.nodes.nodes.push_back(
        {distant_.keys, Role::directory, "us", {{"127.0.0.1", 4}}, {}, true});
    effects = bench.step(listed);
    peer_up(distant_, Role::directory, 7, false);
    tell(book.page());
    peer_up(gateway, Role::client, 3, true);  // An unused home would stop asking.
  }
  /// Answers the next round of questions, and returns who was asked.
  std::vector<NodeId> poll(bool near_one_fails) {
    bench.now += std::chrono::seconds(30);
    std::vector<NodeId> directories;
    for (const auto& each : bench.step(TimerFired{1}).asks) {
      directories.push_back(each.to);
      effects = bench.step(near_one_fails && each.to == directory_node.id
                               ? Answered{each.token, Error{ErrorCode::timed_out, ""}}
                               : Answered{each.token, pack({}, book.page())});
    }
    return directories;
  }

  seal::Identity distant_ = identity_of(7);
};

TEST_F(HomeDirectory, ReturnsToTheNearestOnlyOnceThatAnswersAgain) {
  const std::vector near{directory_node.id};
  const std::vector both{distant_.id, directory_node.id};
  EXPECT_EQ(poll(true), near);
  EXPECT_EQ(poll(true), both);
  EXPECT_EQ(poll(false), both);
  EXPECT_EQ(poll(false), near);
}

}  // namespace
}  // namespace hearth::home_testing
