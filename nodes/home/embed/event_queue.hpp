#pragma once

#include "nodes/common/support/files/unique_fd.hpp"

#include <condition_variable>
#include <cstdint>
#include <deque>
#include <hearth/home.h>
#include <mutex>
#include <optional>
#include <string>

namespace hearth::embed {

/// See `hearth_event`.
struct Event {
  hearth_event_type type;
  std::string message;
  std::string value = {};
  std::string detail = {};
  int error = HEARTH_OK;
  std::uint64_t lost = 0;
};

/// EventQueue holds `events_max` events until the host takes them. Beyond that, it drops the oldest
/// of the least important ones. Any thread.
class EventQueue {
 public:
  static constexpr std::size_t events_max = 256;

  EventQueue();

  /// Readable while an event is queued. Negative if the process had no descriptor left.
  [[nodiscard]] int descriptor() const { return readable_.get(); }
  void push(Event event);
  /// A negative timeout waits without limit.
  [[nodiscard]] std::optional<Event> pop(int timeout_ms);

 private:
  UniqueFd readable_;
  std::mutex mutex_;
  std::condition_variable pushed_;
  std::deque<Event> events_;
  std::uint64_t lost_ = 0;  ///< The dropped events that no later one has followed yet.
};

}  // namespace hearth::embed
