#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/task.hpp"

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

namespace hearth::renderer {

using Done = http::Reply<void>;

/// CommandQueue runs the commands for one renderer one at a time, because overlapping actions crash
/// some TVs. Each begins with `poll`, whose error fails every command that waits.
///
/// When no command is left, it calls `on_idle`, which may return the time until the next poll.
/// It owns the task that is running, so destroying the queue cancels that task.
class CommandQueue {
 public:
  /// Its captures outlive its task.
  using Work = std::function<Task<>()>;
  using OnIdle = std::function<std::optional<Millis>()>;

  CommandQueue(http::EventLoop& loop, Work poll, OnIdle on_idle)
      : loop_(loop), poll_(std::move(poll)), on_idle_(std::move(on_idle)) {}

  /// `done` is called before the next command begins, which may be inside this call.
  /// Errors: `overloaded` if too many commands wait, and those of the poll and of `work`.
  void submit(const Done& done, Work work);
  /// Polls now, unless a poll or a command is running.
  void poll_soon();
  /// Whether the poll that is running precedes somebody's command.
  [[nodiscard]] bool is_awaited() const { return commands_.front().work != nullptr; }

 private:
  struct Command {
    Work work;  ///< Null if only the poll is wanted.
    Done done;
  };

  Task<> run();

  http::EventLoop& loop_;
  Work poll_;
  OnIdle on_idle_;
  std::deque<Command> commands_;  ///< The first one is running.
  std::shared_ptr<void> timer_;
  Task<> running_;
};

}  // namespace hearth::renderer
