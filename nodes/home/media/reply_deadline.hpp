#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/media/media_source.hpp"

#include <memory>
#include <utility>

namespace hearth::media {

/// How long a person or a TV waits before a silent home counts as offline.
inline constexpr Millis interactive_deadline{2400};

[[nodiscard]] inline Error silent_home_error() {
  return {ErrorCode::home_offline, "the home does not answer: check that it is running and online"};
}

/// Wraps `reply` so that it gets `home_offline` if no answer comes within `interactive_deadline`.
/// Dropping the result cancels the deadline.
template <class Value>
[[nodiscard]] Reply<Value> with_deadline(http::EventLoop& loop, Reply<Value> reply) {
  const auto waiting = std::make_shared<Reply<Value>>(std::move(reply));
  const auto once = [waiting](const Result<Value>& answer) {
    if (const auto done = std::exchange(*waiting, nullptr)) {
      done(answer);
    }
  };
  const auto timer = loop.after(interactive_deadline, [once] { once(silent_home_error()); });
  return [once, timer](const Result<Value>& answer) { once(answer); };
}

}  // namespace hearth::media
