#pragma once
// Coroutines on the thread of an event loop.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <coroutine>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace hearth {

namespace http {
class EventLoop;

template <class Value>
using Reply = std::function<void(Result<Value>)>;
}  // namespace http

/// TaskFrame is the part of a task's promise that does not depend on the type of its value. Only
/// `Task` uses it. A frame is running, waiting or ended, and it ends once. It has at most one
/// waiter, which owns it, so the waiter never dangles. A frame whose outcome comes from a callback
/// has no coroutine.
class TaskFrame {
 public:
  enum class State : std::uint8_t { running, waiting, succeeded, failed, abandoned };

  /// Shared by the copies of one callback. The last of them abandons a task that is still waiting.
  struct Link {
    ~Link();
    std::shared_ptr<TaskFrame*> frame;
  };

  /// The awaiter of the final suspension.
  struct Ending : std::suspend_always {
    TaskFrame& frame;
    void await_suspend(std::coroutine_handle<> /*self*/) const noexcept {
      frame.end(frame.outcome);
    }
  };

  TaskFrame() = default;
  TaskFrame(const TaskFrame&) = delete;
  TaskFrame& operator=(const TaskFrame&) = delete;
  virtual ~TaskFrame();

  static std::suspend_never initial_suspend() noexcept { return {}; }
  Ending final_suspend() noexcept { return {{}, *this}; }
  static void unhandled_exception() noexcept { std::terminate(); }

  /// Each of these three may destroy the frame.
  void wait_for(TaskFrame& awaited, bool takes_error);
  void end(State how);
  void drop();

  /// The pointer in it becomes null when the frame is destroyed.
  [[nodiscard]] const std::shared_ptr<TaskFrame*>& weak();
  void start_timer(http::EventLoop& loop, Millis delay, std::function<void()> expire);
  void check_after(http::EventLoop& loop, Millis delay, std::function<Result<void>()> check);

  std::coroutine_handle<> coroutine;
  State state = State::running;
  State outcome = State::running;  ///< What `co_return` has given.
  Error error;
  bool is_detached = false;  ///< It destroys itself when it ends.

 private:
  void notify_waiter();
  void destroy();

  TaskFrame* waiter_ = nullptr;
  bool takes_error_ = false;
  bool is_dropped_ = false;
  std::shared_ptr<TaskFrame*> weak_;
  std::vector<std::shared_ptr<void>> timers_;
};

/// Task is a coroutine that ends with a `T` or an `Error`. All of it runs on one event loop.
///
/// A task starts when it is called, and runs until it first has to wait. So tasks that are called
/// one after the other and awaited afterwards wait at the same time. The `Task` object owns the
/// coroutine: dropping it cancels the work, and a reply that comes later touches nothing.
///
/// `co_await` on a task or on a `Result` gives the value. On an error, the awaiting task ends with
/// that error, as a function does with `HEARTH_TRY`. To handle it, await `task.result()`. Every
/// path ends in `co_return`, which is `co_return {};` for a `Task<>`.
///
/// A reference parameter must outlive the task. It does if the caller awaits the task in the same
/// expression. A task that is stored, returned or detached takes by value what it uses after its
/// first wait. A lambda with captures must not be a coroutine, because those are not copied.
template <class T = void>
class [[nodiscard]] Task {
  using State = TaskFrame::State;

  /// What `result` returns.
  struct Attempt;
  template <class>
  friend class Task;
  friend class TaskScope;

 public:
  class Promise;
  using promise_type = Promise;  // NOLINT(readability-identifier-naming)

  /// Holds no work. It must not be awaited.
  Task() = default;
  Task(Task&& other) noexcept : frame_(std::exchange(other.frame_, nullptr)) {}
  Task& operator=(Task other) noexcept {
    std::swap(frame_, other.frame_);
    return *this;
  }
  /// A task that is dropped by a call of its own runs on until it next waits.
  ~Task() {
    if (frame_ != nullptr) {
      frame_->drop();
    }
  }

  /// Adapts a callback: `start` gets the `Reply<T>` that ends the task, and may call it at once. If
  /// the reply is destroyed without a call, as at shutdown, those who wait end without running.
  template <class Start>
  static Task of_reply(Start&& start) {
    Task task(*new Promise);
    task.frame_->state = State::waiting;
    std::forward<Start>(start)(task.reply());
    return task;
  }

  /// Ends after `delay`.
  static Task after(http::EventLoop& loop, Millis delay) requires std::is_void_v<T> {
    auto task = Task(*new Promise);
    task.frame_->state = State::waiting;
    task.frame_->start_timer(loop, delay, [end = task.reply()] { end({}); });
    return task;
  }

  /// Whether it holds work that has not ended.
  [[nodiscard]] bool is_pending() const {
    return frame_ != nullptr && frame_->state <= State::waiting;
  }

  /// Awaiting this gives a `Result<T>`.
  [[nodiscard]] Attempt result() && { return {std::move(*this)}; }

  /// The task fails with `error` unless it has ended within `delay`.
  Task within(http::EventLoop& loop, Millis delay, Error error) && {
    if (is_pending()) {
      frame_->start_timer(loop, delay, [end = reply(), late = std::move(error)] { end(late); });
    }
    return std::move(*this);
  }

  /// Calls `check` if the task is still pending after `delay`. An error of it ends the task.
  Task checked_after(http::EventLoop& loop, Millis delay, std::function<Result<void>()> check) && {
    if (is_pending()) {
      frame_->check_after(loop, delay, std::move(check));
    }
    return std::move(*this);
  }

  /// Lets the task run to its end, and discards its outcome.
  void detach() && {
    if (is_pending()) {
      std::exchange(frame_, nullptr)->is_detached = true;
    }
  }

  /// Like `detach`, and returns a function that cancels the task if it is still pending.
  [[nodiscard]] std::function<void()> detach_cancellable() && {
    auto cancel = [frame = frame_->weak()] {
      if (*frame != nullptr && (*frame)->is_detached) {
        (*frame)->drop();
      }
    };
    std::move(*this).detach();
    return cancel;
  }

  /// Detaches the task, for a caller that is no coroutine. If it has ended, `done` runs at once.
  void then(http::Reply<T> done) && { tell(std::move(*this), std::move(done)).detach(); }

 private:
  explicit Task(Promise& frame) : frame_(&frame) {}

  http::Reply<T> reply() {
    const auto link = std::make_shared<TaskFrame::Link>(frame_->weak());
    return [link](Result<T> given) {
      if (auto* frame = static_cast<Promise*>(*link->frame);
          frame != nullptr && frame->state == State::waiting) {
        frame->return_value(std::move(given));
        frame->end(frame->outcome);
      }
    };
  }

  static Task<> tell(Task task, http::Reply<T> done) {
    done(co_await std::move(task).result());
    co_return {};
  }

  template <bool TakesError>
  struct Awaiter {
    TaskFrame& waiter;
    Task task;

    [[nodiscard]] bool await_ready() const noexcept {
      const auto state = task.frame_->state;
      return state == State::succeeded || (TakesError && state == State::failed);
    }
    void await_suspend(std::coroutine_handle<> /*waiter*/) const noexcept {
      waiter.wait_for(*task.frame_, TakesError);
    }
    std::conditional_t<TakesError, Result<T>, T> await_resume() const {
      if constexpr (TakesError) {
        if (task.frame_->state == State::failed) {
          return std::move(task.frame_->error);
        }
      }
      if constexpr (!std::is_void_v<T>) {
        return *std::move(task.frame_->value);
      } else if constexpr (TakesError) {
        return {};
      }
    }
  };

  Promise* frame_ = nullptr;
};

template <class T>
struct Task<T>::Attempt {
  Task task;
  Awaiter<true> awaited_by(TaskFrame& waiter) && { return {waiter, std::move(task)}; }
};

template <class T>
class Task<T>::Promise final : public TaskFrame {
  template <class Value>
  struct ResultAwaiter {
    TaskFrame& waiter;
    Result<Value> given;

    [[nodiscard]] bool await_ready() const noexcept { return given.ok(); }
    void await_suspend(std::coroutine_handle<> /*waiter*/) const {
      waiter.error = given.error();
      waiter.end(State::failed);
    }
    Value await_resume() {
      if constexpr (!std::is_void_v<Value>) {
        return std::move(given.value());
      }
    }
  };

 public:
  Task get_return_object() {
    coroutine = std::coroutine_handle<Promise>::from_promise(*this);
    return Task(*this);
  }

  void return_value(Result<T> given) {  // NOLINT(performance-unnecessary-value-param)
    outcome = given ? State::succeeded : State::failed;
    if (!given) {
      error = given.error();
    } else if constexpr (!std::is_void_v<T>) {
      value.emplace(std::move(given.value()));
    }
  }

  template <class Value>
  typename Task<Value>::template Awaiter<false> await_transform(Task<Value> task) {
    return {*this, std::move(task)};
  }
  template <class Value>
  ResultAwaiter<Value> await_transform(Result<Value> given) {
    return {*this, std::move(given)};
  }
  template <class Tried>
  auto await_transform(Tried tried) -> decltype(std::move(tried).awaited_by(*this)) {
    return std::move(tried).awaited_by(*this);
  }

  std::optional<std::conditional_t<std::is_void_v<T>, std::monostate, T>> value;
};

/// TaskScope is for an object that may be destroyed while detached tasks use it. Destroying the
/// scope ends its tasks and those who wait for them, without running them. None of its tasks may
/// destroy it.
class TaskScope {
 public:
  /// Pass the result straight on to `detach`, `then` or `http::serve`.
  template <class T>
  Task<T> bind(Task<T> task) {
    if (task.is_pending()) {
      add(*task.frame_);
    }
    return task;
  }

 private:
  void add(TaskFrame& frame);

  std::vector<std::unique_ptr<TaskFrame::Link>> links_;
};

/// Calls `start` with each index below `count`, and gives the values of its tasks in that order. At
/// most `pending_max` are pending at a time, so that one request cannot fill the home's queue.
template <class T>
Task<std::vector<T>> all(std::size_t count, std::function<Task<T>(std::size_t)> start,
                         std::size_t pending_max = 16) {
  std::vector<Task<T>> tasks;
  std::vector<T> values;
  while (values.size() < count) {
    while (tasks.size() < count && tasks.size() < values.size() + pending_max) {
      tasks.push_back(start(tasks.size()));
    }
    auto value = co_await std::move(tasks[values.size()]);
    values.push_back(std::move(value));
  }
  co_return values;
}

}  // namespace hearth
