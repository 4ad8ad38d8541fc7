#include "nodes/common/support/program/blocking_pool.hpp"

#include <gtest/gtest.h>

#include <csignal>
#include <future>

namespace hearth {
namespace {

template <class Work>
auto result_on_pool(const BlockingPool& pool, Work work) {
  std::packaged_task task(std::move(work));
  auto result = task.get_future();
  EXPECT_TRUE(pool.post(std::move(task)));
  return result;
}

TEST(BlockingPool, ATaskWaitsWhileAllThreadsHangAndOutlivesThePool) {
  std::promise<void> disk;
  std::future<void> next;
  {
    const BlockingPool pool(1);
    pool.post([answer = disk.get_future()](std::any& /*kept*/) { answer.wait(); });
    next = result_on_pool(pool, [](std::any& /*kept*/) {});
    pool.retire(std::chrono::steady_clock::now() + Millis{20});
  }
  EXPECT_EQ(next.wait_for(Millis{0}), std::future_status::timeout);
  disk.set_value();
  next.get();
}

TEST(BlockingPool, ThreadsBlockAsynchronousSignalsButNoFaults) {
  const auto read_mask = [](std::any& /*kept*/) {
    sigset_t mask;
    ::pthread_sigmask(SIG_BLOCK, nullptr, &mask);
    return mask;
  };
  const auto blocked = result_on_pool(BlockingPool(1, Millis{0}), read_mask).get();
  EXPECT_EQ(::sigismember(&blocked, SIGPIPE), 1);
  EXPECT_EQ(::sigismember(&blocked, SIGTERM), 1);
  EXPECT_EQ(::sigismember(&blocked, SIGSEGV), 0);
}

}  // namespace
}  // namespace hearth
