// Which directories a manager asks, and to which it is connected.

#include "actors/client/manager_machine.hpp"
#include "tests/support/identities.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <vector>

namespace hearth::client {
namespace manager_directories_test {

const NodeId nearest{{1}};
const NodeId second{{2}};
const NodeId third{{3}};
const auto owner = hearth::testing::identity_of(2);

Answered lost(std::uint64_t token) {
  return {token, Error{ErrorCode::timed_out, "no answer"}};
}

class ManagerDirectories : public ::testing::Test {
 protected:
  /// Somebody wants to know something; what is asked for that.
  Ask ask(Millis at = {}) {
    const DirectoryQuestion question{directory::ShowPairing{"AAAAAA"}};
    return machine.step(AccountCommand{++wished, question}, Instant{at}).asks.at(0);
  }
  void connect(const NodeId& directory, std::uint64_t session) {
    PeerUp up;
    up.peer.node = directory;
    up.peer.session = session;
    static_cast<void>(machine.step(up, {}));
  }

  ManagerMachine machine{owner, {nearest, second, third}};
  std::uint64_t wished = 0;
};

TEST_F(ManagerDirectories, AreLeftOnceHoweverManyQuestionsOneDidNotAnswer) {
  const std::vector<Ask> asked{ask(), ask()};
  for (const auto& each : asked) {
    EXPECT_EQ(each.to, nearest);
    static_cast<void>(machine.step(lost(each.token), {}));
    const auto effects = machine.step(TimerFired{}, {});
    ASSERT_EQ(effects.asks.size(), 1U);
    EXPECT_EQ(effects.asks[0].to, second);
  }
}

/// In a gateway the client's actor has connections of its own, and may let go of ours.
TEST_F(ManagerDirectories, AreDialledWhenTheyAreAskedAgain) {
  static_cast<void>(machine.step(lost(ask().token), {}));
  const auto effects = machine.step(TimerFired{}, {});
  ASSERT_EQ(effects.link.size(), 1U);
  EXPECT_EQ(std::get<Dial>(effects.link[0]).node, effects.asks.at(0).to);
}

TEST_F(ManagerDirectories, AreNotAskedWhereTheConnectionIsLost) {
  connect(nearest, 1);
  connect(third, 3);
  static_cast<void>(machine.step(PeerDown{nearest, 7}, {}));  // an older connection
  EXPECT_EQ(ask().to, nearest);
  static_cast<void>(machine.step(PeerDown{nearest, 1}, {}));
  EXPECT_EQ(ask().to, third);
}

TEST_F(ManagerDirectories, AreTheNearestAgainWhenThatIsBack) {
  static_cast<void>(machine.step(lost(ask().token), {}));
  EXPECT_EQ(ask().to, second);
  connect(nearest, 1);
  EXPECT_EQ(ask().to, nearest);
}

TEST_F(ManagerDirectories, AreTheNearestAgainAWhileAfterAllHaveRefused) {
  connect(nearest, 1);
  connect(second, 2);
  static_cast<void>(machine.step(lost(ask().token), {}));
  EXPECT_EQ(ask(Millis{9'000}).to, second);
  EXPECT_EQ(ask(Millis{10'000}).to, nearest);
}

TEST_F(ManagerDirectories, AreAskedAgainOnceTheNodeListHasOneAgain) {
  static_cast<void>(machine.step(NodesListed{}, {}));
  const auto nobody = ask();
  EXPECT_TRUE(nobody.to.is_zero());
  connect(nearest, 1);
  static_cast<void>(machine.step(PeerDown{nearest, 1}, {}));
  static_cast<void>(machine.step(lost(nobody.token), {}));
  NodesListed listed;
  auto& node = listed.nodes.nodes.edit().emplace_back();
  node.keys = hearth::testing::identity_of(3).keys;
  node.role = Role::directory;
  static_cast<void>(machine.step(listed, {}));
  EXPECT_EQ(ask().to, node.id());
}

}  // namespace manager_directories_test
}  // namespace hearth::client
