#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <type_traits>
#include <utility>

namespace hearth {

/// Mailbox carries results to their owner's thread from threads that may outlive the owner, such as
/// one that waits for a hung disk. Copies share their state. After `close`, tasks are dropped.
class Mailbox {
 public:
  using Task = std::function<void()>;

  /// `enqueue` must not run the task itself.
  explicit Mailbox(std::function<void(Task)> enqueue) { state_->enqueue = std::move(enqueue); }

  void post(Task task) const {
    const std::lock_guard lock(state_->mutex);
    if (state_->enqueue) {
      state_->enqueue(std::move(task));
    }
  }

  void close() const {
    const std::lock_guard lock(state_->mutex);
    state_->enqueue = nullptr;
  }

  /// A callback for any thread that passes its argument to `method`, if `owner` still exists.
  template <class Owner, class Value>
  [[nodiscard]] auto to(const std::weak_ptr<Owner>& owner, void (Owner::*method)(Value)) const {
    return [mailbox = *this, owner, method](std::decay_t<Value> value) {
      mailbox.post([owner, method, held = std::move(value)]() mutable {
        if (const auto self = owner.lock()) {
          (self.get()->*method)(std::move(held));
        }
      });
    };
  }

 private:
  struct State {
    std::mutex mutex;
    std::function<void(Task)> enqueue;
  };
  std::shared_ptr<State> state_ = std::make_shared<State>();
};

}  // namespace hearth
