#pragma once

#include "actors/runtime/wiring.hpp"

#include <caf/actor.hpp>

#include <functional>
#include <utility>
#include <vector>

namespace hearth::sim {

/// The way to a machine's actor for its node; what comes before the actor is there waits for it.
template <class External>
class Post final {
 public:
  Post() = default;
  Post(const Post&) = delete;
  Post& operator=(const Post&) = delete;

  [[nodiscard]] std::function<void(caf::actor)> spawned() {
    return [this](caf::actor actor) {
      actor_ = std::move(actor);
      for (auto& input : std::exchange(waiting_, {})) {
        send_external(actor_, std::move(input));
      }
    };
  }

  void operator()(External input) {
    if (actor_) {
      send_external(actor_, std::move(input));
    } else {
      waiting_.push_back(std::move(input));
    }
  }

 private:
  caf::actor actor_;
  std::vector<External> waiting_;
};

}  // namespace hearth::sim
