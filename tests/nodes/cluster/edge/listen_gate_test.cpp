// The gate on real sockets of loopback.

#include "nodes/cluster/edge/listen_gate.hpp"

#include "nodes/common/link/socket.hpp"
#include "tests/support/data_socket.hpp"

#include <gtest/gtest.h>

#include <poll.h>
#include <sys/socket.h>

namespace hearth::edge {
namespace {

class ListenGateTest : public ::testing::Test {
 protected:
  static constexpr int calls = 20;

  /// Makes `calls` calls from `source` and a last one from the checker. Counts those of `source`.
  int admitted(const std::string& source) {
    const auto target = numeric_address(local_endpoint(listener_.get()).value()).value();
    std::vector<UniqueFd> callers;
    for (int i = 0; i <= calls; ++i) {
      const auto from = numeric_address({i < calls ? source : checker, 0}).value();
      callers.push_back(std::move(start_connect(target, from).value()));
    }
    int count = 0;
    pollfd wait{listener_.get(), POLLIN, 0};
    // Another processor may deliver the calls in another order.
    for (bool has_checker = false; ::poll(&wait, 1, has_checker ? 50 : test::patience_ms) == 1;) {
      const UniqueFd socket(::accept(listener_.get(), nullptr, nullptr));
      has_checker = has_checker || source_of(socket.get()) == checker;
      count += source_of(socket.get()) == source ? 1 : 0;
    }
    return count;
  }

  void pass_windows(int windows, int refusals) {
    for (int i = 0; i < windows; ++i) {
      for (int call = 0; call < refusals; ++call) {
        gate_.on_accepted(balancer, now_);
        gate_.on_refused();
      }
      gate_.on_health_check(checker);
      gate_.on_health_check(balancer);
      now_ += ListenGate::window;
      gate_.tick(now_);
    }
  }

  static inline const std::string checker = "127.0.0.2";
  static inline const std::string balancer = "127.0.0.3";
  UniqueFd listener_ = std::move(listen_on("127.0.0.1", 0).value());
  ListenGate gate_{std::vector{listener_.get()}};
  Instant now_{};
};

TEST_F(ListenGateTest, AnOverloadedEdgeHearsItsCheckerAndFewOthersUntilItHasRoomAgain) {
  pass_windows(5, 100);
  EXPECT_LT(admitted("127.0.0.4"), calls / 2);
  EXPECT_LT(admitted(balancer), calls / 2);
  EXPECT_EQ(admitted(checker), calls + 1);

  pass_windows(14, 0);
  EXPECT_FALSE(gate_.next_tick());
  EXPECT_EQ(admitted("127.0.0.5"), calls);
}

}  // namespace
}  // namespace hearth::edge
