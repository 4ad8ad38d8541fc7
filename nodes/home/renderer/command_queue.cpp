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
    run_next();
  }
}

void CommandQueue::poll_soon() {
  if (commands_.empty()) {
    submit([](const Result<void>& /*polled*/) {}, {});
  }
}

void CommandQueue::run_next() {
  timer_.reset();
  if (commands_.empty()) {
    if (const auto delay = on_idle_()) {
      timer_ = loop_.after(*delay, [this] { poll_soon(); });
    }
    return;
  }
  poll_([this](const Result<void>& polled) {
    if (!polled) {
      for (; !commands_.empty(); commands_.pop_front()) {
        commands_.front().done(polled);
      }
      run_next();
    } else if (const auto work = commands_.front().work) {
      work([this](const Result<void>& outcome) { finish(outcome); });
    } else {
      finish({});
    }
  });
}

void CommandQueue::finish(const Result<void>& outcome) {
  commands_.front().done(outcome);
  commands_.pop_front();
  run_next();
}

}  // namespace hearth::renderer
