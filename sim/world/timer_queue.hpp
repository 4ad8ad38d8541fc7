#pragma once

#include "messages/base/types.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace hearth::sim {

/// TimerQueue orders tasks by their time, and those of one time by their arrival. A large world has
/// hundreds of thousands, so only the next ones are in a heap, which then fits the processor's
/// cache. The others wait unsorted, in buckets of time.
class TimerQueue final {
 public:
  using Task = std::function<void()>;

  void push(Instant at, Task task);
  /// Returns `Instant::max()` if the queue is empty.
  [[nodiscard]] Instant next() const { return heap_.empty() ? Instant::max() : heap_.front().at; }
  /// Precondition: the queue is not empty.
  [[nodiscard]] Task pop();

 private:
  struct Timer {
    Instant at;
    std::uint64_t number = 0;
    std::size_t task = 0;  ///< Index in `tasks_`.
    bool operator<(const Timer& other) const {
      return at != other.at ? at > other.at : number > other.number;  // The top is the next one.
    }
  };
  void add_to_heap(Instant at, Task task);
  void refill();

  std::vector<Timer> heap_;  ///< Holds all timers before `horizon_`. Empty only if the queue is.
  Instant horizon_ = Instant::min();
  std::uint64_t number_last_ = 0;
  std::vector<Task> tasks_;
  std::vector<std::size_t> free_tasks_;
  std::map<Instant, std::vector<std::pair<Instant, Task>>> buckets_;  ///< By their end.
};

}  // namespace hearth::sim
