#pragma once

#include "messages/base/types.hpp"

#include <any>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>

namespace hearth {

/// BlockingPool runs work on a disk that may hang. Each disk, or each kind of work on it, gets a
/// pool of its own, so that a hung task costs only a thread of that pool. Threads start on demand.
/// They are detached and may outlive the pool, so a task must own everything that it uses, and
/// answers through a `Mailbox` or a future. They block all asynchronous signals, SIGPIPE included.
/// Any thread may call the pool. Copies share the threads.
class BlockingPool {
 public:
  /// `kept` belongs to the thread: it lasts from task to task, and is destroyed with the thread.
  using Task = std::move_only_function<void(std::any& kept)>;

  /// A thread ends when it has been idle for `idle_max`.
  explicit BlockingPool(std::size_t threads_max, Millis idle_max = Millis{10'000});

  /// The tasks of one asker start in order, and askers take turns. A task whose `order` is gone
  /// still runs, but is taken to end at once, and does not use up a turn. Returns false if the
  /// system refuses a new thread. The task then stays queued, and the next call tries again.
  bool post(Task task, std::uint64_t asker = 0, std::weak_ptr<const void> order = {}) const;
  /// Whether at least `tasks` of `asker` are queued and the oldest has waited for a second.
  [[nodiscard]] bool is_behind_by(std::size_t tasks, std::uint64_t asker = 0) const;
  /// From now on, threads end as soon as they are idle. Waits for that until `deadline`.
  void retire(Instant deadline) const;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace hearth
