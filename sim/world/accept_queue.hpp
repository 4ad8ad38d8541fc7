#pragma once

#include "sim/timers.hpp"
#include "sim/world/processor.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <utility>

namespace hearth::sim {

/// AcceptQueue is the listen backlog of a busy host. In each turn of its event loop, a real server
/// accepts calls for a short time, and then does the work that they have brought. The queue must
/// not move while it holds a connection.
class AcceptQueue final {
 public:
  /// Hands one connection to the application.
  using Accept = std::function<void(Millis waited)>;

  /// The host's. Each accepted call is charged to it.
  Processor processor{};
  /// By port: those that have reached the host, also if the queue was full.
  std::map<std::uint16_t, std::uint64_t> calls;

  /// Whether a new connection has to wait.
  [[nodiscard]] bool holds_back(Instant now) const {
    return !waiting_.empty() || processor.busy_for(now) > busy_least;
  }
  [[nodiscard]] bool is_full() const { return waiting_.size() >= somaxconn; }

  void push(Timers& timers, Accept accept) {
    waiting_.emplace_back(timers.now(), std::move(accept));
    if (waiting_.size() == 1) {
      await_turn(timers);
    }
  }

 private:
  static constexpr std::size_t somaxconn = 4096;
  static constexpr std::chrono::milliseconds busy_least{20};
  static constexpr int accepts_per_turn = 64;
  /// By then the application has begun what a call brings.
  static constexpr std::chrono::microseconds step{30};

  void await_turn(Timers& timers) {
    timers.after(processor.busy_for(timers.now()), [this, &timers] {
      accept_until(timers, timers.now() + processor.busy_for(timers.now()) +
                               processor.time_for(accepts_per_turn * processor.service.accept));
    });
  }

  void accept_until(Timers& timers, Instant end) {
    const auto& [since, accept] = waiting_.front();
    accept(std::chrono::duration_cast<Millis>(timers.now() - since));
    timers.after(step, [this, &timers, end] {
      waiting_.pop_front();
      if (!waiting_.empty()) {
        processor.busy_until < end ? accept_until(timers, end) : await_turn(timers);
      }
    });
  }

  std::list<std::pair<Instant, Accept>> waiting_;
};

}  // namespace hearth::sim
