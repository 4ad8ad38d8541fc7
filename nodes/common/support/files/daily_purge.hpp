#pragma once

#include "messages/base/types.hpp"

#include <atomic>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>

namespace hearth {

/// Has what was deleted taken off the disk, once a day, on a thread of its own: that may take
/// minutes, and nothing waits for it. The end of its life cancels what is under way, and waits for
/// that.
class DailyPurge final {
 public:
  /// May block, until it is done or the flag is true. Called on the thread.
  using Purge = std::function<void(std::atomic<bool>& cancelled)>;

  /// The first one is soon, so that a process which is restarted often has any.
  explicit DailyPurge(Purge purge, Millis first = std::chrono::hours(1),
                      Millis period = std::chrono::hours(24));
  DailyPurge(const DailyPurge&) = delete;
  DailyPurge& operator=(const DailyPurge&) = delete;
  ~DailyPurge();

  /// Begins the next one early, but so that purges take at most a twentieth of the time.
  void hasten();

 private:
  void run(Millis first, Millis period);
  [[nodiscard]] bool rest(Millis least, Millis most);

  Purge purge_;
  std::atomic<bool> cancelled_{false};
  bool is_hastened_ = false;
  std::mutex mutex_;
  std::condition_variable wake_;
  std::thread thread_;  // last: it starts when all else is there
};

}  // namespace hearth
