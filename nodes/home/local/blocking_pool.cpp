#include "nodes/home/local/blocking_pool.hpp"

#include "nodes/common/support/monitoring/logging.hpp"

#include <chrono>
#include <condition_variable>
#include <csignal>
#include <deque>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>

namespace hearth::home {

struct BlockingPool::State {
  static constexpr std::chrono::seconds idle_max{10};

  struct Queued {
    Task task;
    Instant since;
  };

  /// Returns no task when the calling thread is to end.
  Task next() {
    std::unique_lock lock(mutex);
    ++idle;
    work.wait_for(lock, idle_max, [this] { return is_retired || !queue.empty(); });
    --idle;
    if (queue.empty()) {
      --serving;
      return nullptr;
    }
    auto task = std::move(queue.front().task);
    queue.pop_front();
    return task;
  }

  void run() {
    sigset_t all;
    ::sigfillset(&all);
    ::pthread_sigmask(SIG_BLOCK, &all, nullptr);
    std::any kept;
    while (const auto task = next()) {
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
  std::deque<Queued> queue;
  std::size_t threads_max = 0;
  std::size_t alive = 0;
  std::size_t serving = 0;  ///< Threads that will look at the queue again.
  std::size_t idle = 0;
  bool is_retired = false;
};

BlockingPool::BlockingPool(std::size_t threads_max) : state_(std::make_shared<State>()) {
  state_->threads_max = threads_max;
}

void BlockingPool::post(Task task) const {
  const auto state = state_;  // The task may destroy this handle before the call returns.
  std::unique_lock lock(state->mutex);
  state->queue.push_back({std::move(task), std::chrono::steady_clock::now()});
  if (state->queue.size() > state->idle && state->serving < state->threads_max) {
    try {
      std::thread([state] { state->run(); }).detach();
      ++state->serving;
      ++state->alive;
    } catch (const std::system_error&) {  // The task stays queued, and the next one tries again.
      logs::warning("content.no_thread",
                    "cannot start a thread to read media: raise the limit on tasks");
    }
  }
  lock.unlock();
  state->work.notify_one();
}

bool BlockingPool::is_behind_by(std::size_t tasks) const {
  const std::lock_guard lock(state_->mutex);
  const auto& queue = state_->queue;
  return !queue.empty() && queue.size() >= tasks &&
         std::chrono::steady_clock::now() - queue.front().since >= std::chrono::seconds{1};
}

void BlockingPool::retire(Instant deadline) const {
  std::unique_lock lock(state_->mutex);
  state_->is_retired = true;
  state_->work.notify_all();
  state_->ended.wait_until(lock, deadline, [this] { return state_->alive == 0; });
}

}  // namespace hearth::home
