#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/media/media_source.hpp"

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

namespace hearth::renderer {

using Done = media::Reply<void>;

/// A reply that goes on with `next` after a success, and passes an error to `done`.
[[nodiscard]] inline Done on_success(const Done& done, std::function<void()> next) {
  return [done, go_on = std::move(next)](const Result<void>& step) { step ? go_on() : done(step); };
}

/// CommandQueue runs the commands for one renderer one at a time, because overlapping actions crash
/// some TVs. Each begins with `poll`, whose error fails every command that waits.
///
/// When no command is left, it calls `on_idle`, which may return the time until the next poll.
class CommandQueue {
 public:
  using Work = std::function<void(const Done&)>;
  using OnIdle = std::function<std::optional<Millis>()>;

  CommandQueue(http::EventLoop& loop, Work poll, OnIdle on_idle)
      : loop_(loop), poll_(std::move(poll)), on_idle_(std::move(on_idle)) {}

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

  void run_next();
  void finish(const Result<void>& outcome);

  http::EventLoop& loop_;
  Work poll_;
  OnIdle on_idle_;
  std::deque<Command> commands_;  ///< The first one is running.
  std::shared_ptr<void> timer_;
};

}  // namespace hearth::renderer
