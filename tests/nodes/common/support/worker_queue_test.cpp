#include "nodes/common/support/program/worker_queue.hpp"

#include <gtest/gtest.h>

#include <latch>
#include <string>

namespace hearth {
namespace {

TEST(WorkerQueue, RefusesJobsBeyondItsLimitAndReturnsTheWaitingOnesAtClose) {
  std::latch begun(1);
  std::latch go_on(1);
  std::vector<std::string> stopped;
  WorkerQueue<std::string> queue(1, 1, [&](const std::string& job, const std::stop_token& stop) {
    begun.count_down();
    go_on.wait();
    stopped.push_back(stop.stop_requested() ? job : "");
  });
  std::vector<std::string> jobs{"running", "waiting", "refused"};
  ASSERT_EQ(queue.push(jobs[0]), Enqueued::yes);
  begun.wait();
  EXPECT_EQ(queue.push(jobs[1]), Enqueued::yes);
  EXPECT_EQ(queue.push(jobs[2]), Enqueued::full);
  EXPECT_EQ(queue.close(), std::deque<std::string>{"waiting"});
  EXPECT_EQ(queue.push(jobs[2]), Enqueued::closed);
  EXPECT_EQ(jobs[2], "refused");
  go_on.count_down();
  queue.join();
  EXPECT_EQ(stopped, std::vector<std::string>{"running"});
}

}  // namespace
}  // namespace hearth
