#pragma once

#include <condition_variable>
#include <cstddef>
#include <deque>
#include <functional>
#include <mutex>
#include <stop_token>
#include <thread>
#include <utility>
#include <vector>

namespace hearth {

enum class Enqueued { yes, full, closed };

/// WorkerQueue runs jobs on a fixed number of threads, oldest first, and limits how many wait.
/// Any thread may `push`. The owner ends it with `close` and then `join`, as the destructor does.
template <class Job>
class WorkerQueue final {
 public:
  /// Runs on the workers' threads. `close` requests the stop.
  using Run = std::function<void(Job&, const std::stop_token&)>;

  WorkerQueue(std::size_t threads, std::size_t waiting_max, Run run)
      : waiting_max_(waiting_max), run_(std::move(run)) {
    while (threads_.size() < threads) {
      threads_.emplace_back([this] { work(stop_.get_token()); });
    }
  }
  WorkerQueue(const WorkerQueue&) = delete;
  WorkerQueue& operator=(const WorkerQueue&) = delete;
  ~WorkerQueue() { close(); }

  /// Moves from `job` only if it is accepted, so that the caller can answer a refusal.
  Enqueued push(Job& job) {
    const std::lock_guard lock(mutex_);
    if (stop_.stop_requested()) {
      return Enqueued::closed;
    }
    if (jobs_.size() >= waiting_max_) {
      return Enqueued::full;
    }
    jobs_.push_back(std::move(job));
    changed_.notify_one();
    return Enqueued::yes;
  }

  /// Accepts and starts no further job, and returns those that waited. It does not block.
  std::deque<Job> close() {
    stop_.request_stop();
    const std::lock_guard lock(mutex_);
    return std::exchange(jobs_, {});
  }

  /// After `close`, waits for the jobs that are running.
  void join() { threads_.clear(); }

 private:
  void work(const std::stop_token& stop) {
    while (true) {
      std::unique_lock lock(mutex_);
      if (!changed_.wait(lock, stop, [this] { return !jobs_.empty(); }) || stop.stop_requested()) {
        return;
      }
      auto job = std::move(jobs_.front());
      jobs_.pop_front();
      lock.unlock();
      run_(job, stop);
    }
  }

  std::size_t waiting_max_;
  Run run_;
  std::stop_source stop_;
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::deque<Job> jobs_;
  std::vector<std::jthread> threads_;  ///< Last, so that they end first.
};

}  // namespace hearth
