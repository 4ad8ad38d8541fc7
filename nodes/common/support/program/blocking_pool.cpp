#include "nodes/common/support/program/blocking_pool.hpp"

#include "nodes/common/support/monitoring/logging.hpp"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <csignal>
#include <deque>
#include <list>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>

namespace hearth {

struct BlockingPool::State {
  struct Queued {
    Task task;
    Instant since;
    std::weak_ptr<const void> order;
  };
  struct Line {
    std::uint64_t asker = 0;
    std::deque<Queued> queue = {};  ///< Never empty.
  };

  /// Returns no task when the calling thread is to end.
  Task next() {
    std::unique_lock lock(mutex);
    ++idle;
    work.wait_for(lock, idle_max, [this] { return idle_max == Millis{0} || !lines.empty(); });
    --idle;
    if (lines.empty()) {
      --serving;
      return nullptr;
    }
    auto& queue = lines.front().queue;
    auto first = std::move(queue.front());
    queue.pop_front();
    --queued;
    if (queue.empty()) {
      lines.pop_front();
    } else if (!first.order.expired()) {
      lines.splice(lines.end(), lines, lines.begin());
    }
    return std::move(first.task);
  }

  void run() {
    sigset_t blocked;
    ::sigfillset(&blocked);
    for (const int fault : {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGSYS, SIGTRAP}) {
      ::sigdelset(&blocked, fault);  // A host's crash handler must still see these.
    }
    ::pthread_sigmask(SIG_BLOCK, &blocked, nullptr);
    std::any kept;
    while (auto task = next()) {
      task(kept);
    }
    kept.reset();
    const std::lock_guard lock(mutex);
    --alive;
    ended.notify_all();
  }

  std::mutex mutex;
  std::condition_variable work;
  std::condition_variable ended;
  std::list<Line> lines;  ///< The first has the next turn.
  std::size_t queued = 0;
  std::size_t threads_max = 0;
  std::size_t alive = 0;
  std::size_t serving = 0;  ///< Threads that will look at the queue again.
  std::size_t idle = 0;
  Millis idle_max{0};
};

BlockingPool::BlockingPool(std::size_t threads_max, Millis idle_max)
    : state_(std::make_shared<State>()) {
  state_->threads_max = threads_max;
  state_->idle_max = idle_max;
}

bool BlockingPool::post(Task task, std::uint64_t asker, std::weak_ptr<const void> order) const {
  const auto state = state_;  // The task may destroy this handle before the call returns.
  std::unique_lock lock(state->mutex);
  auto line = std::ranges::find(state->lines, asker, &State::Line::asker);
  if (line == state->lines.end()) {
    line = state->lines.insert(line, {asker});
  }
  line->queue.push_back({std::move(task), std::chrono::steady_clock::now(), std::move(order)});
  ++state->queued;
  if (state->queued > state->idle && state->serving < state->threads_max) {
    try {
      std::thread([state] { state->run(); }).detach();
      ++state->serving;
      ++state->alive;
    } catch (const std::system_error&) {
      logs::warning("content.no_thread",
                    "cannot start a thread to read a disk: raise the limit on tasks");
      return false;
    }
  }
  lock.unlock();
  state->work.notify_one();
  return true;
}

bool BlockingPool::is_behind_by(std::size_t tasks, std::uint64_t asker) const {
  const std::lock_guard lock(state_->mutex);
  const auto line = std::ranges::find(state_->lines, asker, &State::Line::asker);
  return line != state_->lines.end() && line->queue.size() >= tasks &&
         std::chrono::steady_clock::now() - line->queue.front().since >= std::chrono::seconds{1};
}

void BlockingPool::retire(Instant deadline) const {
  std::unique_lock lock(state_->mutex);
  state_->idle_max = Millis{0};
  state_->work.notify_all();
  state_->ended.wait_until(lock, deadline, [this] { return state_->alive == 0; });
}

}  // namespace hearth
