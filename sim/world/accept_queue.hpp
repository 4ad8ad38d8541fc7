#pragma once

#include "sim/timers.hpp"
#include "sim/world/processor.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <iterator>
#include <list>
#include <map>
#include <utility>

namespace hearth::sim {

/// AcceptQueue is the listen backlog of a busy host. In each turn of its event loop, a real server
/// accepts some calls, and then does the work that they have brought. The queue must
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
    if (!std::exchange(has_turn_, true)) {
      await_turn(timers);
    }
  }

 private:
  static constexpr std::size_t somaxconn = 4096;
  static constexpr std::chrono::milliseconds busy_least{20};
  static constexpr std::ptrdiff_t accepts_per_turn = 64;
  /// By then the application has begun what the calls bring.
  static constexpr std::chrono::microseconds step{30};

  void await_turn(Timers& timers) {
    timers.after(processor.busy_for(timers.now()), [this, &timers] {
      const auto turn = std::max<std::ptrdiff_t>(accepts_per_turn / processor.scale, 1);
      const auto end = std::next(waiting_.begin(), std::min(turn, std::ssize(waiting_)));
      std::for_each(waiting_.begin(), end, [&timers](const auto& each) {
        each.second(std::chrono::duration_cast<Millis>(timers.now() - each.first));
      });
      waiting_.erase(waiting_.begin(), end);
      timers.after(step, [this, &timers] {
        has_turn_ = !waiting_.empty();
        if (has_turn_) {
          await_turn(timers);
        }
      });
    });
  }

  bool has_turn_ = false;
  std::list<std::pair<Instant, Accept>> waiting_;
};

}  // namespace hearth::sim
