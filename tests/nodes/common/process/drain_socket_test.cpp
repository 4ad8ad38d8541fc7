#include "nodes/common/process/drain_socket.hpp"

#include "nodes/cli/node_status.hpp"
#include "nodes/common/support/network/order_socket.hpp"
#include "tests/support/suite.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <vector>

namespace hearth::cli {
namespace {

/// Answers on the socket's thread, as a super-peer's actor would.
class SuperPeer {
 public:
  SuperPeer() {
    auto served = DrainSocket::serve(folder.path(), [this](const relay::DrainAsked& asked) {
      asked_.push_back(asked);
      draining_ = asked.draining.value_or(draining_);
      socket_->answer({asked.id, draining_, {2, 3, 4, 5, 6}});
    });
    EXPECT_TRUE(served) << served.error().detail;
    socket_ = std::move(served.value());
  }

  /// Only between two questions.
  [[nodiscard]] const std::vector<relay::DrainAsked>& asked() const { return asked_; }

  test::TempFolder folder;

 private:
  std::vector<relay::DrainAsked> asked_;
  bool draining_ = false;
  std::unique_ptr<DrainSocket> socket_;
};

TEST(DrainSocket, PassesOnWhatIsWantedAndHowItStands) {
  const SuperPeer super_peer;
  const auto drained = ask_super_peer(super_peer.folder.path(), {0, true, Millis(90'000)});
  ASSERT_TRUE(drained) << drained.error().detail;
  EXPECT_TRUE(drained.value().draining);
  EXPECT_EQ(text_of(drained.value()), "drains: homes 2, tunnels 4, streams 5, bills 6");
  EXPECT_TRUE(ask_super_peer(super_peer.folder.path(), {}).value().draining);
  EXPECT_FALSE(ask_super_peer(super_peer.folder.path(), {0, false}).value().draining);
  ASSERT_EQ(super_peer.asked().size(), 3U);
  EXPECT_EQ(super_peer.asked()[0].within, Millis(90'000));
  EXPECT_FALSE(super_peer.asked()[1].draining);
}

TEST(DrainSocket, RefusesNonsense) {
  const SuperPeer super_peer;
  for (const auto* order :
       {"", "nonsense", "[]", "{}", R"({"order":"stop"})", R"({"order":1})", R"({"order":"drain"})",
        R"({"order":"drain","within_ms":-1})", R"({"order":"drain","within_ms":1e300})",
        R"({"order":"drain","within_ms":86400001})"}) {
    const auto said =
        give_order(super_peer.folder.path() / OrderDesk::socket_name, order, suite::patience());
    EXPECT_TRUE(!said || said.value().find("error") != std::string::npos) << order;
  }
  EXPECT_TRUE(super_peer.asked().empty());
}

TEST(DrainSocket, NobodyAnswersWhereNoneRuns) {
  const test::TempFolder empty;
  EXPECT_EQ(ask_super_peer(empty.path(), {}).error().code, ErrorCode::not_found);
}

}  // namespace
}  // namespace hearth::cli
