#include "nodes/home/renderer/command_queue.hpp"

#include <cstddef>

namespace hearth::renderer {

namespace {

constexpr std::size_t commands_max = 32;

}  // namespace

void CommandQueue::submit(const Done& done, Work work) {
  if (commands_.size() == commands_max) {
    done(Error{ErrorCode::overloaded, "too many commands wait for this renderer: try again"});
    return;
  }
  commands_.push_back({std::move(work), done});
  if (commands_.size() == 1) {
    // A run that has ended must not replace one that its `on_idle_` has caused.
    if (auto task = run(); task.is_pending()) {
      running_ = std::move(task);
    }
  }
}

void CommandQueue::poll_soon() {
  if (commands_.empty()) {
    submit([](const Result<void>& /*polled*/) {}, {});
  }
}

Task<> CommandQueue::run() {
  timer_.reset();
  while (!commands_.empty()) {
    auto outcome = co_await poll_().result();
    if (!outcome) {
      for (; !commands_.empty(); commands_.pop_front()) {
        commands_.front().done(outcome);
      }
      break;
    }
    if (is_awaited()) {
      outcome = co_await commands_.front().work().result();
    }
    commands_.front().done(outcome);
    commands_.pop_front();
  }
  if (const auto delay = on_idle_()) {
    timer_ = loop_.after(*delay, [this] { poll_soon(); });
  }
  co_return {};
}

}  // namespace hearth::renderer
