#include "nodes/common/support/files/daily_purge.hpp"

#include <algorithm>
#include <utility>

namespace hearth {

DailyPurge::DailyPurge(Purge purge, Millis first, Millis period)
    : purge_(std::move(purge)), thread_([this, first, period] { run(first, period); }) {}

DailyPurge::~DailyPurge() {
  {
    const std::lock_guard lock(mutex_);
    cancelled_ = true;
  }
  wake_.notify_one();
  thread_.join();
}

void DailyPurge::hasten() {
  {
    const std::lock_guard lock(mutex_);
    is_hastened_ = true;
  }
  wake_.notify_one();
}

void DailyPurge::run(Millis first, Millis period) {
  constexpr int rest_per_work = 19;
  Millis took{0};
  for (auto wait = first; rest(std::min(wait, rest_per_work * took), wait); wait = period) {
    const auto began = std::chrono::steady_clock::now();
    purge_(cancelled_);
    took = std::chrono::ceil<Millis>(std::chrono::steady_clock::now() - began);
  }
}

/// False: it is over.
bool DailyPurge::rest(Millis least, Millis most) {
  std::unique_lock lock(mutex_);
  wake_.wait_for(lock, least, [this] { return cancelled_.load(); });
  wake_.wait_for(lock, most - least, [this] { return cancelled_ || is_hastened_; });
  is_hastened_ = false;
  return !cancelled_;
}

}  // namespace hearth
