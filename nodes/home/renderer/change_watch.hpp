#pragma once

#include "nodes/common/http/event_loop.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace hearth::renderer {

/// ChangeWatch numbers the states of a playback, and holds requests until the next one.
class ChangeWatch {
 public:
  /// A request is held for at most this long, so that a phone notices a lost home.
  static constexpr Millis patience{5000};
  static constexpr std::size_t waiters_max = 64;

  ChangeWatch(http::EventLoop& loop, std::uint32_t first_version)
      : loop_(loop), version_(first_version) {}

  /// Begins a new version if `summary` differs from the last one, or if `position` has jumped.
  void update(const std::string& summary, Millis position, bool is_running);
  /// Calls `answer_now` as soon as the version is not `known`, which may be inside the call.
  void wait(std::uint32_t known, std::function<void()> answer_now);

  [[nodiscard]] std::uint32_t version() const { return version_; }
  [[nodiscard]] bool is_watched() const { return !waiters_.empty(); }

 private:
  struct Waiter {
    std::function<void()> answer;
    std::shared_ptr<void> timer;
  };

  void answer(std::uint64_t number);

  http::EventLoop& loop_;
  std::uint32_t version_;
  std::string summary_;
  Millis position_{};
  Instant position_at_;
  std::map<std::uint64_t, Waiter> waiters_;
  std::uint64_t count_ = 0;
};

}  // namespace hearth::renderer
