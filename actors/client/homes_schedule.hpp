#pragma once

#include "messages/base/types.hpp"

#include <algorithm>

namespace hearth::client {

/// HomesSchedule says when a client next asks a directory for the list of its homes. Requests to a
/// known home do not need that list, so the client polls seldom while idle, more often while in
/// use, and most often while something is missing. It is pure.
class HomesSchedule {
 public:
  static constexpr Millis period_least{2000};
  static constexpr Millis period_in_use{30'000};
  static constexpr Millis period_idle{300'000};
  static constexpr Millis unused_after{30'000};
  /// The longest that a request waits for a new list of homes: enough for one directory to time out
  /// and the next one to answer.
  static constexpr Millis patience{1000};

  void used(Instant now) {
    used_at_ = now;
    is_idle_ = false;
    ask_by(polled_at_ + period_in_use);
  }
  /// Call it when a request needs the list of homes. The request waits for a new list only if the
  /// last poll was answered (`is_listed_promptly`) and is at least `period_least` old.
  void list_needed(bool is_listed_promptly, Instant now) {
    hurry();
    if (is_listed_promptly && now >= polled_at_ + period_least) {
      awaited_until_ = now + patience;
    }
  }
  /// Brings the next poll for the list of homes forward, as when a home cannot be reached. An idle
  /// client does not hurry, or a lost super-peer would send all its clients to the directories.
  void hurry() {
    if (!is_idle_) {
      ask_by(polled_at_ + period_least);
    }
  }
  void ask_by(Instant latest) { due_ = std::min(due_, latest); }
  void polled(bool is_idle, Instant now) {
    polled_at_ = now;
    is_idle_ = is_idle;
    due_ = now + (is_idle ? period_idle : period_in_use);
  }

  [[nodiscard]] bool is_due(Instant now) const { return now >= due_; }
  [[nodiscard]] bool is_unused(Instant now) const { return now - used_at_ > unused_after; }
  /// Whether requests that need the list of homes still wait for a new one.
  [[nodiscard]] bool is_awaited(Instant now) const { return now < awaited_until_; }

  /// When the client must next check this schedule. The next poll counts only if `can_poll`.
  [[nodiscard]] Instant wake_at(bool can_poll, Instant now) const {
    return std::min({can_poll ? due_ : Instant::max(),
                     is_unused(now) ? Instant::max() : used_at_ + unused_after + Millis{1},
                     is_awaited(now) ? awaited_until_ : Instant::max()});
  }

 private:
  Instant used_at_{};
  Instant polled_at_{};
  Instant due_{};
  Instant awaited_until_{};
  bool is_idle_ = false;  ///< Idle at the last poll, with no user request since.
};

}  // namespace hearth::client
