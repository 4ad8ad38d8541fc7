#pragma once

#include "actors/runtime/step.hpp"

#include <cstddef>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace hearth::relay {

/// OutdatedHomes limits the requests of the connected homes that were refused for their release.
/// Such a home asks again half a second after each refusal, but never while a request is open. So
/// all refusals after the first of a session wait, and leave together once in every `period`.
///
/// Call `refuse` for the first request, `hold` for later ones, and `release` at every tick.
class OutdatedHomes {
 public:
  /// A home gives up on a request after 3 s, and its health would then name a timeout instead.
  static constexpr Millis period{2000};

  [[nodiscard]] Error refuse(const NodeId& home) {
    held_.try_emplace(home);
    return refusal();
  }
  /// Returns false if the sender has not been refused in this session.
  [[nodiscard]] bool hold(const Delivered& request) {
    const auto home = held_.find(request.from);
    if (home == held_.end()) {
      return false;
    }
    home->second = request.reply_to;
    return true;
  }
  void release(Instant now, std::vector<Reply>& replies) {
    if (now < due_) {
      return;
    }
    due_ = now + period;
    for (auto& [home, request] : held_) {
      if (auto to = std::exchange(request, std::nullopt)) {
        to->received.reset();  // This wait must not count as a slow answer of the service.
        replies.push_back({*to, refusal()});
      }
    }
  }
  void forget(const NodeId& home) { held_.erase(home); }
  [[nodiscard]] std::size_t size() const { return held_.size(); }

 private:
  /// Every release knows this code, and none leaves for another super-peer because of it.
  static Error refusal() { return {ErrorCode::version_unsupported, "the home must be upgraded"}; }

  std::map<NodeId, std::optional<ReplyTo>> held_;
  Instant due_{};
};

}  // namespace hearth::relay
