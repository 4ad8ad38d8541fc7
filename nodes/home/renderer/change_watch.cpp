#include "nodes/home/renderer/change_watch.hpp"

#include <chrono>
#include <utility>

namespace hearth::renderer {

namespace {

/// UPnP renderers report whole seconds.
constexpr Millis position_jump_min{1500};

}  // namespace

void ChangeWatch::update(const std::string& summary, Millis position, bool is_running) {
  const auto now = http::EventLoop::now();
  const auto expected =
      position_ + (is_running ? std::chrono::round<Millis>(now - position_at_) : Millis{});
  if (summary == summary_ && std::chrono::abs(position - expected) < position_jump_min) {
    return;
  }
  summary_ = summary;
  position_ = position;
  position_at_ = now;
  ++version_;
  for (const auto& [number, waiter] : std::exchange(waiters_, {})) {
    waiter.answer();
  }
}

void ChangeWatch::wait(std::uint32_t known, std::function<void()> answer_now) {
  if (known != version_) {
    answer_now();
    return;
  }
  if (waiters_.size() == waiters_max) {
    answer(waiters_.begin()->first);
  }
  const auto number = ++count_;
  waiters_[number] = {std::move(answer_now),
                      loop_.after(patience, [this, number] { answer(number); })};
}

void ChangeWatch::answer(std::uint64_t number) {
  if (const auto entry = waiters_.extract(number)) {
    entry.mapped().answer();
  }
}

}  // namespace hearth::renderer
