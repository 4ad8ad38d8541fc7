#pragma once

#include "actors/edge/edge_ports.hpp"
#include "messages/base/types.hpp"

#include <algorithm>
#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <utility>

namespace hearth::edge {

/// RoutingLimit keeps an overloaded edge from beginning more browsers than it finishes.
///
/// The edge is overloaded if it is late in accepting, and either falls behind or has begun to need
/// long for its browsers. One of these signs alone may be a pause, or a slow home. It then routes
/// at a time two thirds of those that it has joined within `routing_time`, so that each takes two
/// thirds of that time (Little's law). The queue must be that short, because a phone's first answer
/// passes it several times. Pure.
class RoutingLimit {
 public:
  static constexpr Millis routing_time{500};
  static constexpr std::size_t at_once_least = 8;

  /// The edge is late while browsers wait for longer than `lag_max` on average to be accepted.
  explicit RoutingLimit(Millis lag_max) : lag_max_(lag_max) {}

  void on_accepted(Millis waited) {
    lag_ += (std::min<Instant::duration>(waited, routing_time) - lag_) / lag_samples;
  }

  /// Returns whether the browser may be routed.
  [[nodiscard]] bool begin(ConnectionId browser, Instant now) {
    while (!joins_.empty() && now - joins_.front() > routing_time) {
      joins_.pop_front();
    }
    // Those wait for their homes, and not for the edge.
    while (!routing_.empty() && now - routing_.begin()->second > memory) {
      routing_.erase(routing_.begin());
    }
    const bool is_losing = falls_behind(now);
    const bool is_full =
        lag_ > lag_max_ && routing_.size() >= std::max(at_once_least, 2 * joins_.size() / 3);
    if (is_full && (is_shedding(now) || is_losing || is_slow(now))) {
      sheds_until_ = now + memory;
      return false;
    }
    routing_.emplace(browser, now);
    return true;
  }

  void end(ConnectionId browser, std::optional<Instant> joined_at) {
    const auto begun = routing_.extract(browser);
    if (joined_at && begun) {
      joins_.push_back(*joined_at);
      last_took_ = *joined_at - begun.mapped();
    }
  }

  [[nodiscard]] bool is_shedding(Instant now) const { return now < sheds_until_; }

 private:
  static constexpr Millis memory{2000};
  static constexpr Millis lasting_lag{100};
  static constexpr int lag_samples = 16;

  [[nodiscard]] bool is_slow(Instant now) const {
    return (joins_.empty() ? now - routing_.begin()->second : last_took_) > routing_time;
  }

  /// Whether the lag keeps rising while the joins get fewer. A pause raises it only once, and a
  /// burst brings more joins. Waiting until joins are slow would let seconds of work in.
  [[nodiscard]] bool falls_behind(Instant now) {
    const bool rises = std::exchange(lag_before_, lag_) < lag_ && 3 * lag_ > lag_max_;
    if (rises && now - std::exchange(risen_at_, now) > 2 * routing_time) {
      rises_since_ = now;
      joins_then_ = joins_.size();
    }
    return now - risen_at_ < lasting_lag && risen_at_ - rises_since_ > lasting_lag &&
           joins_.size() < joins_then_;
  }

  Millis lag_max_;
  Instant::duration lag_{0};
  Instant::duration last_took_{0};
  Instant::duration lag_before_{0};
  Instant risen_at_{};
  Instant rises_since_{};
  std::size_t joins_then_ = 0;
  Instant sheds_until_{};
  std::map<ConnectionId, Instant> routing_;  ///< Since when.
  std::deque<Instant> joins_;
};

}  // namespace hearth::edge
