#pragma once

#include "messages/base/types.hpp"

#include <any>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>

namespace hearth::home {

/// BlockingPool runs tasks that may block for ever. Threads start on demand and end when they have
/// been idle for 10 s. They are detached, so a task must own everything that it uses, and they
/// block all signals, SIGPIPE included. Any thread may call it. Copies share the threads.
class BlockingPool {
 public:
  /// `kept` belongs to the thread: it lasts from task to task, and is destroyed with the thread.
  using Task = std::function<void(std::any& kept)>;

  explicit BlockingPool(std::size_t threads_max);

  /// The tasks of one asker start in order, and askers take turns. A task whose `order` is gone
  /// still runs, but is taken to end at once, and does not use up a turn.
  void post(Task task, std::uint64_t asker = 0, std::weak_ptr<const void> order = {}) const;
  /// Whether at least `tasks` of `asker` are queued and the oldest has waited for a second.
  [[nodiscard]] bool is_behind_by(std::size_t tasks, std::uint64_t asker = 0) const;
  /// From now on, threads end as soon as they are idle. Waits for that until `deadline`.
  void retire(Instant deadline) const;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace hearth::home
