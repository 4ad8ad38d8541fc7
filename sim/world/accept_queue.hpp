#pragma once

#include "sim/timers.hpp"

#include <chrono>
#include <cstddef>
#include <functional>
#include <list>
#include <utility>

namespace hearth::sim {

/// AcceptQueue is the listen backlog of a busy host. A real server accepts one connection in each
/// turn of its event loop, so it never begins handshakes faster than it can finish them. The queue
/// must not move while it holds a connection.
class AcceptQueue final {
 public:
  /// Hands one connection to the application, and returns how long the host is then busy.
  using Accept = std::function<std::chrono::nanoseconds()>;

  /// Whether a new connection has to wait at a host that is busy for so long.
  [[nodiscard]] bool holds_back(std::chrono::nanoseconds busy_for) const {
    return !waiting_.empty() || busy_for > busy_least;
  }
  [[nodiscard]] bool is_full() const { return waiting_.size() >= somaxconn; }

  void push(Timers& timers, std::chrono::nanoseconds busy_for, Accept accept) {
    waiting_.push_back(std::move(accept));
    if (waiting_.size() == 1) {
      accept_after(timers, busy_for);
    }
  }

 private:
  static constexpr std::size_t somaxconn = 4096;
  static constexpr std::chrono::milliseconds busy_least{20};

  void accept_after(Timers& timers, std::chrono::nanoseconds delay) {
    timers.after(delay, [this, &timers] {
      const auto busy_for = waiting_.front()();
      waiting_.pop_front();
      if (!waiting_.empty()) {
        accept_after(timers, busy_for);
      }
    });
  }

  std::list<Accept> waiting_;
};

}  // namespace hearth::sim
