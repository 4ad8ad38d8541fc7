#include "nodes/common/http/task.hpp"

#include "messages/base/check.hpp"
#include "nodes/common/http/event_loop.hpp"

namespace hearth {

TaskFrame::Link::~Link() {
  if (*frame != nullptr && (*frame)->state == State::waiting) {
    (*frame)->end(State::abandoned);
  }
}

TaskFrame::~TaskFrame() = default;

void TaskFrame::wait_for(TaskFrame& awaited, bool takes_error) {
  state = State::waiting;
  takes_error_ = takes_error;
  awaited.waiter_ = this;
  if (is_dropped_) {
    destroy();
  } else if (awaited.state > State::waiting) {
    awaited.notify_waiter();
  }
}

void TaskFrame::end(State how) {
  HEARTH_CHECK(how > State::waiting);  // A coroutine has run off its end without `co_return`.
  state = how;
  if (is_detached || is_dropped_) {
    destroy();
  } else if (waiter_ != nullptr) {
    notify_waiter();
  }
}

/// The stack grows only by the depth of the calls, also in a long loop, because a task that ends
/// without waiting returns to its caller and has no waiter yet.
void TaskFrame::notify_waiter() {
  auto& waiter = *waiter_;
  if (waiter.state != State::waiting) {
    return;  // Its deadline has passed.
  }
  if (state == State::succeeded || (state == State::failed && waiter.takes_error_)) {
    waiter.state = State::running;
    waiter.coroutine.resume();
  } else {
    waiter.error = std::move(error);
    waiter.end(state);
  }
}

void TaskFrame::drop() {
  if (state == State::running) {
    is_dropped_ = true;
  } else {
    destroy();
  }
}

void TaskFrame::destroy() {
  // The destructors of its variables may call or destroy callbacks that lead back to this frame.
  if (weak_) {
    *weak_ = nullptr;
  }
  state = State::abandoned;
  if (coroutine) {
    coroutine.destroy();
  } else {
    delete this;
  }
}

const std::shared_ptr<TaskFrame*>& TaskFrame::weak() {
  if (!weak_) {
    weak_ = std::make_shared<TaskFrame*>(this);
  }
  return weak_;
}

void TaskFrame::start_timer(http::EventLoop& loop, Millis delay, std::function<void()> expire) {
  timers_.push_back(loop.after(delay, std::move(expire)));
}

void TaskFrame::check_after(http::EventLoop& loop, Millis delay,
                            std::function<Result<void>()> check) {
  start_timer(loop, delay, [this, judge = std::move(check)] {
    if (const auto judged = state == State::waiting ? judge() : Result<void>(); !judged) {
      error = judged.error();
      end(State::failed);
    }
  });
}

void TaskScope::add(TaskFrame& frame) {
  std::erase_if(links_, [](const auto& link) { return *link->frame == nullptr; });
  links_.push_back(std::make_unique<TaskFrame::Link>(frame.weak()));
}

}  // namespace hearth
