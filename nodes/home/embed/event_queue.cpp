#include "nodes/home/embed/event_queue.hpp"

#include <algorithm>
#include <chrono>
#include <sys/eventfd.h>
#include <utility>

namespace hearth::embed {

namespace {

/// 0: routine. 1: the status or the health tells the same. 2: nothing else does.
int importance_of(const Event& event) {
  switch (event.type) {
    case HEARTH_EVENT_LIBRARY_CHANGED:
    case HEARTH_EVENT_SCAN_FINISHED: return 0;
    case HEARTH_EVENT_PAIRING_CODE:
    case HEARTH_EVENT_RECOVERY_KEY:
    case HEARTH_EVENT_JOINED:
    case HEARTH_EVENT_JOIN_FAILED:
    case HEARTH_EVENT_CHANGED: return 2;
    default: return 1;
  }
}

}  // namespace

EventQueue::EventQueue() : readable_(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {}

void EventQueue::push(Event event) {
  const std::lock_guard lock(mutex_);
  const auto says_the_same = [&event](const Event& each) {
    return each.type == HEARTH_EVENT_CHANGED && each.value == event.value;
  };
  if (event.type == HEARTH_EVENT_CHANGED && std::ranges::any_of(events_, says_the_same)) {
    return;
  }
  event.lost = std::exchange(lost_, 0);
  events_.push_back(std::move(event));
  if (events_.size() > events_max) {
    const auto dropped = std::ranges::min_element(events_, {}, importance_of);
    const auto count = dropped->lost + 1;
    const auto next = events_.erase(dropped);
    (next == events_.end() ? lost_ : next->lost) += count;
  }
  ::eventfd_write(readable_.get(), 1);
  pushed_.notify_one();
}

std::optional<Event> EventQueue::pop(int timeout_ms) {
  std::unique_lock lock(mutex_);
  const auto has_event = [this] { return !events_.empty(); };
  if (timeout_ms < 0) {
    pushed_.wait(lock, has_event);
  } else if (!pushed_.wait_for(lock, std::chrono::milliseconds(timeout_ms), has_event)) {
    return std::nullopt;
  }
  auto event = std::move(events_.front());
  events_.pop_front();
  if (events_.empty()) {
    eventfd_t count = 0;
    ::eventfd_read(readable_.get(), &count);
  }
  return event;
}

}  // namespace hearth::embed
