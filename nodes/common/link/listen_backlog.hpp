#pragma once

#include "messages/base/types.hpp"

#include <algorithm>
#include <sys/socket.h>
#include <utility>

namespace hearth {

/// ListenBacklog keeps a listener's queue short while its server cannot keep up with the calls.
///
/// In a queue of several seconds, callers leave before they are served or refused, and call again.
/// A call that the kernel drops costs nothing. The calls that a pause has held up are accepted in a
/// moment, and do not shorten the queue.
class ListenBacklog {
 public:
  static constexpr Millis wait_max{500};

  ListenBacklog(int listener, int short_length)
      : listener_(listener), short_length_(short_length) {}

  void on_accepted(Millis waited, Instant now) {
    late_since_ = waited > wait_max ? std::min(late_since_, now) : Instant::max();
    if (late_since_ < now - wait_max || (is_short_ && waited > idle_wait_max)) {
      short_until_ = now + short_for;
    }
    if (const bool is_short = now < short_until_; is_short != std::exchange(is_short_, is_short)) {
      ::listen(listener_, is_short ? short_length_ : SOMAXCONN);
    }
  }

  [[nodiscard]] bool is_short() const { return is_short_; }

 private:
  static constexpr Millis idle_wait_max{10};
  static constexpr Millis short_for{10'000};

  int listener_;
  int short_length_;
  Instant late_since_ = Instant::max();  ///< From then on, every call had waited too long.
  Instant short_until_{};
  bool is_short_ = false;
};

}  // namespace hearth
