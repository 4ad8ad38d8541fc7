#include "nodes/home/embed/event_queue.hpp"

#include <chrono>
#include <sys/eventfd.h>
#include <utility>

namespace hearth::embed {

EventQueue::EventQueue() : readable_(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {}

void EventQueue::push(Event event) {
  const std::lock_guard lock(mutex_);
  events_.push_back(std::move(event));
  if (events_.size() > events_max) {
    events_.pop_front();
    ++lost_;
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
  event.lost = std::exchange(lost_, 0);
  if (events_.empty()) {
    eventfd_t count = 0;
    ::eventfd_read(readable_.get(), &count);
  }
  return event;
}

}  // namespace hearth::embed
