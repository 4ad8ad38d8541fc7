// An edge's listeners on real sockets of loopback.

#include "nodes/cluster/edge/check_queue.hpp"

#include "nodes/cluster/edge/edge_engine.hpp"
#include "nodes/common/link/listen_backlog.hpp"
#include "nodes/common/link/socket.hpp"
#include "tests/support/data_socket.hpp"

#include <gtest/gtest.h>

#include <poll.h>
#include <sys/socket.h>

namespace hearth::edge {
namespace {

using namespace std::chrono_literals;

/// Returns the source of the next call.
std::string next_caller_at(const UniqueFd& listener) {
  pollfd wait{listener.get(), POLLIN, 0};
  ::poll(&wait, 1, test::patience_ms);
  return source_of(UniqueFd(::accept4(listener.get(), nullptr, nullptr, SOCK_CLOEXEC)).get());
}

TEST(CheckQueue, ACheckerIsHeardWhileTheBacklogOfBrowsersIsFull) {
  auto listeners = std::move(listen_on_all({{"127.0.0.1", 0}}).value());
  CheckQueue checks;
  checks.open(listeners.sockets);
  ASSERT_EQ(listeners.sockets.size(), 2U);
  EXPECT_FALSE(listen_on_all(listeners.bound)) << "a second edge must find the port in use";

  const Instant now{1h};
  checks.on_health_check("127.0.0.2", now);
  for (int other = 0; other < 200; ++other) {
    checks.on_health_check("127.0.1." + std::to_string(other), now + 1s);
  }
  ASSERT_EQ(::listen(listeners.sockets[0].get(), 1), 0);
  std::vector<UniqueFd> calls;
  for (const auto* source : {"127.0.0.3", "127.0.0.3", "127.0.0.3", "127.0.0.3", "127.0.0.2"}) {
    auto call = start_connect(numeric_address(listeners.bound[0]).value(),
                              numeric_address({source, 0}).value());
    calls.push_back(std::move(call.value()));
  }
  EXPECT_EQ(next_caller_at(listeners.sockets[1]), "127.0.0.2");
  EXPECT_EQ(next_caller_at(listeners.sockets[0]), "127.0.0.3");
}

TEST(EdgeListener, DeliversARefusalAlthoughItLeavesInputUnread) {
  auto listeners = std::move(listen_on_all({{"127.0.0.1", 0}}).value());
  const auto call = start_connect(numeric_address(listeners.bound[0]).value(), {});
  pollfd wait{call.value().get(), POLLOUT, 0};
  ::poll(&wait, 1, test::patience_ms);
  Bytes bytes(10'000);
  ASSERT_EQ(::send(wait.fd, bytes.data(), bytes.size(), 0), std::ssize(bytes));

  const auto ignore = [](const auto& /*event*/) {};
  const auto engine =
      EdgeEngine::start(std::move(listeners.sockets), "homes.test", 1024, 64, {ignore, ignore});
  ASSERT_TRUE(engine);
  wait.events = POLLIN;
  ::poll(&wait, 1, test::patience_ms);
  ASSERT_EQ(::recv(wait.fd, bytes.data(), bytes.size(), 0), 7);
  EXPECT_EQ(bytes.front(), 21) << "a TLS alert";
}

TEST(ListenBacklog, IsShortWhileCallsKeepWaitingButNotAfterAPause) {
  const auto listener = std::move(listen_on("127.0.0.1", 0).value());
  ListenBacklog backlog(listener.get(), 8);
  const Instant now{1h};
  backlog.on_accepted(20s, now);
  backlog.on_accepted(1s, now + 50ms);
  backlog.on_accepted(0s, now + 1s);
  EXPECT_FALSE(backlog.is_short());

  backlog.on_accepted(1s, now + 2s);
  backlog.on_accepted(1s, now + 3s);
  backlog.on_accepted(100ms, now + 12s);
  backlog.on_accepted(0s, now + 21s);
  EXPECT_TRUE(backlog.is_short());
  backlog.on_accepted(0s, now + 23s);
  EXPECT_FALSE(backlog.is_short());
}

}  // namespace
}  // namespace hearth::edge
