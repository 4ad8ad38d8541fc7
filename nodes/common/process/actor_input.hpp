#pragma once

#include "actors/runtime/wiring.hpp"

#include <caf/actor.hpp>

#include <functional>
#include <mutex>
#include <utility>
#include <vector>

namespace hearth::cli {

/// The way to a machine's actor for its node: inputs that come before the actor is there wait for
/// it. Any thread; never blocks.
template <class External>
class ActorInput {
 public:
  [[nodiscard]] std::function<void(caf::actor)> spawned() {
    return [this](caf::actor actor) {
      const std::lock_guard lock(mutex_);
      if (is_closed_) {
        return;
      }
      actor_ = std::move(actor);
      for (auto& input : std::exchange(waiting_, {})) {
        send_external(actor_, std::move(input));
      }
    };
  }

  void post(External input) {
    const std::lock_guard lock(mutex_);
    if (actor_) {
      send_external(actor_, std::move(input));
    } else if (!is_closed_) {
      waiting_.push_back(std::move(input));
    }
  }

  /// Drops all further inputs. Call it before the actor system ends if other threads still post.
  void close() {
    const std::lock_guard lock(mutex_);
    is_closed_ = true;
    actor_ = nullptr;
  }

 private:
  std::mutex mutex_;
  caf::actor actor_;
  bool is_closed_ = false;
  std::vector<External> waiting_;
};

}  // namespace hearth::cli
