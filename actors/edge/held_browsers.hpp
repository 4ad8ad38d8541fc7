#pragma once

#include "actors/edge/edge_ports.hpp"
#include "actors/edge/route_cache.hpp"

#include <algorithm>
#include <cstddef>
#include <deque>
#include <utility>
#include <vector>

namespace hearth::edge {

/// HeldBrowsers queues the browsers whose home was online a moment ago and is probably
/// reconnecting, after a restart or a lost NAT mapping. Each browser retries the home's super-peers
/// after a pause. `EdgeLimits::route_deadline` bounds the whole wait.
class HeldBrowsers {
 public:
  /// A home is expected to reconnect for this long after a directory last knew of it.
  static constexpr Millis expected_for{3000};
  /// After the servers restart, no directory knows any home, so every home is expected to reconnect
  /// for this long. Homes redial at least every 5 s.
  static constexpr Millis all_expected_for{7000};
  static constexpr Millis pause{500};
  /// The queue is bounded, because every retry costs a super-peer a handshake.
  static constexpr std::size_t held_max = 512;
  static constexpr std::size_t held_per_home_max = 64;

  /// Treats every home as about to reconnect. Call it when the servers may have just restarted.
  void expect_all(Instant now) { all_expected_until_ = now + all_expected_for; }

  /// Call it when no untried super-peer is ready. Queues `wanted` for a retry and returns true if
  /// the home is probably reconnecting, `route` is empty or an attempt failed, and there is room.
  [[nodiscard]] bool hold(const RouteWanted& wanted, const Route& route, Instant now) {
    const bool is_missing = !wanted.tried.empty() || route.super_peers.empty();
    const bool is_expected =
        now < all_expected_until_ || (!route.home.is_zero() && now - route.seen_at < expected_for);
    if (!is_missing || !is_expected || wanted.was_turned_away || !has_room(wanted.label)) {
      return false;
    }
    held_.push_back({{wanted.browser, wanted.label}, now + pause});
    return true;
  }

  /// Removes and returns the requests that are due for a retry, each with `tried` cleared.
  [[nodiscard]] std::vector<RouteWanted> take_due(Instant now) {
    std::vector<RouteWanted> due;
    for (; !held_.empty() && held_.front().until <= now; held_.pop_front()) {
      due.push_back(std::move(held_.front().wanted));
    }
    return due;
  }

 private:
  struct Held {
    RouteWanted wanted;
    Instant until;
  };

  [[nodiscard]] bool has_room(const HomeLabel& label) const {
    const auto is_for_home = [&label](const Held& each) { return each.wanted.label == label; };
    return held_.size() < held_max &&
           std::cmp_less(std::ranges::count_if(held_, is_for_home), held_per_home_max);
  }

  std::deque<Held> held_;
  Instant all_expected_until_{};
};

}  // namespace hearth::edge
