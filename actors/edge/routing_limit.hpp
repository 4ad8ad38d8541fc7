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

/// RoutingLimit sheds load, so that an overloaded edge starts no more browsers than it finishes.
///
/// The edge is overloaded if connections wait too long for `accept`, and that wait keeps rising or
/// routing is slow. One sign alone may be a process pause or a slow home. Under overload,
/// concurrent routing is limited to a fraction of the browsers spliced to homes in the last
/// `routing_time`, so that each takes that fraction of the time (Little's law). The queue must stay
/// short, because a browser passes through it several times before its first response.
class RoutingLimit {
 public:
  static constexpr Millis routing_time{500};
  static constexpr std::size_t at_once_least = 6;

  /// `lag_max` is the mean wait for `accept` above which the edge may be overloaded.
  explicit RoutingLimit(Millis lag_max) : lag_max_(lag_max) {}

  void on_accepted(Millis waited) { average_in(waited, lag_); }

  /// Returns false if the browser must be refused to shed load. Otherwise its routing starts now.
  [[nodiscard]] bool begin(ConnectionId browser, Instant now) {
    for (auto* times : {&joins_, &refusals_}) {
      times->erase(times->begin(), std::ranges::lower_bound(*times, now - routing_time));
    }
    // A browser that has waited this long waits for its home, so it no longer counts as our load.
    while (!routing_.empty() && now - routing_.begin()->second > memory) {
      routing_.erase(routing_.begin());
    }
    const bool is_losing = falls_behind(now);
    const bool is_full = lag_ > lag_max_ && routing_.size() >= at_once();
    if (is_full && (is_shedding(now) || is_losing || is_slow(now))) {
      sheds_until_ = now + memory;
      refusals_.push_back(now);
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
      if (lag_ <= lag_max_) {
        average_in(last_took_, usual_);
      }
    }
  }

  [[nodiscard]] bool is_shedding(Instant now) const { return now < sheds_until_; }

 private:
  static constexpr Millis memory{2000};
  static constexpr Millis lasting_lag{100};
  static constexpr int samples = 16;

  static void average_in(Instant::duration sample, Instant::duration& mean) {
    mean += (std::min<Instant::duration>(sample, routing_time) - mean) / samples;
  }

  /// The most browsers that may be routed at once under overload. The limit falls as refusals rise:
  /// with many browsers for each free slot, a long queue only delays those that are served. It
  /// stays higher if routing is slow even without overload, as it is to distant homes.
  [[nodiscard]] std::size_t at_once() const {
    const auto joins = joins_.size();
    const auto for_gaps = joins * joins / (joins + refusals_.size() + 1);
    const std::size_t for_distance = joins * 2 * usual_ / routing_time;
    return std::max(at_once_least, std::min(std::max(for_gaps, for_distance), 2 * joins / 3));
  }

  [[nodiscard]] bool is_slow(Instant now) const {
    return (joins_.empty() ? now - routing_.begin()->second : last_took_) > routing_time;
  }

  /// Whether the wait for `accept` keeps rising while fewer browsers get spliced. A process pause
  /// raises the wait only once, and a burst brings more splices, so neither counts. This detects
  /// overload early: by the time splices are slow, the edge would have admitted seconds of work.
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
  Instant::duration usual_{0};  ///< The mean time to route a browser while not overloaded.
  Instant::duration last_took_{0};
  Instant::duration lag_before_{0};
  Instant risen_at_{};
  Instant rises_since_{};
  std::size_t joins_then_ = 0;
  Instant sheds_until_{};
  std::map<ConnectionId, Instant> routing_;  ///< When each browser's routing began.
  std::deque<Instant> joins_;
  std::deque<Instant> refusals_;
};

}  // namespace hearth::edge
