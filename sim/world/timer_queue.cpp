#include "sim/world/timer_queue.hpp"

#include <algorithm>
#include <chrono>
#include <ratio>

namespace hearth::sim {

void TimerQueue::push(Instant at, Task task) {
  if (at < horizon_) {
    add_to_heap(at, std::move(task));
    return;
  }
  using Bucket = std::chrono::duration<std::int64_t, std::ratio<1, 50>>;
  buckets_[std::chrono::floor<Bucket>(at) + Bucket{1}].emplace_back(at, std::move(task));
  refill();
}

TimerQueue::Task TimerQueue::pop() {
  std::pop_heap(heap_.begin(), heap_.end());
  free_tasks_.push_back(heap_.back().task);
  heap_.pop_back();
  auto task = std::exchange(tasks_[free_tasks_.back()], nullptr);
  refill();
  return task;
}

void TimerQueue::add_to_heap(Instant at, Task task) {
  if (free_tasks_.empty()) {
    free_tasks_.push_back(tasks_.size());
    tasks_.emplace_back();
  }
  tasks_[free_tasks_.back()] = std::move(task);
  heap_.push_back({at, ++number_last_, free_tasks_.back()});
  free_tasks_.pop_back();
  std::push_heap(heap_.begin(), heap_.end());
}

void TimerQueue::refill() {
  if (!heap_.empty() || buckets_.empty()) {
    return;
  }
  auto bucket = buckets_.extract(buckets_.begin());
  horizon_ = bucket.key();
  for (auto& [at, task] : bucket.mapped()) {
    add_to_heap(at, std::move(task));
  }
}

}  // namespace hearth::sim
