#pragma once

#include "nodes/home/renderer/command_queue.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <utility>

namespace hearth::renderer {

/// StartWatch holds back the replies to commands that start playback. A renderer that accepts Play
/// may still play nothing, so such a command succeeds only when a track has begun.
class StartWatch {
 public:
  /// `overdue` gives the error for a command that is still waiting after 25 s.
  StartWatch(http::EventLoop& loop, std::function<Error()> overdue)
      : loop_(loop), overdue_(std::move(overdue)) {}

  /// Returns the reply for a command. An error goes to `done` at once, and after a success `done`
  /// waits for `settle`.
  [[nodiscard]] Done hold(const Done& done);
  /// Answers the commands that the renderer has accepted.
  void settle(const Result<void>& outcome);

 private:
  struct Waiter {
    Done done;
    std::shared_ptr<void> timer;
    bool is_accepted = false;
  };

  void answer(std::uint64_t number, const Result<void>& outcome);

  http::EventLoop& loop_;
  std::function<Error()> overdue_;
  std::map<std::uint64_t, Waiter> waiters_;
  std::uint64_t count_ = 0;
};

}  // namespace hearth::renderer
