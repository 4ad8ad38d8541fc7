#pragma once

#include "actors/runtime/step.hpp"
#include "messages/link/features.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>
#include <vector>

namespace hearth {

/// RedialPace decides over how long a time (the spread) a home or client delays reconnecting to
/// lost servers that it can do without, so that a returning server is not called by everybody at
/// once. The spread grows with the largest server that it has met, and is zero in a small service.
///
/// Report every server with `met`. Call `review` when a server comes, goes or fails. It is pure.
class RedialPace {
 public:
  /// The shortest nonzero time over which reconnects are spread. The time doubles with a server's
  /// session count, up to `spread_most`, so that the server gets 100 to 200 connections a second.
  static constexpr Millis spread_least{20'000};
  static constexpr Millis spread_most = std::chrono::minutes(10);

  void met(const PeerInfo& server) {
    if (const auto size = (server.features >> link::size_shift) & link::size_max; size > 0) {
      spread_ = std::clamp(spread_least * (1U << (size - 1)), spread_, spread_most);
    }
  }

  /// Has reconnects to servers of `role` randomly delayed, but only while enough are connected.
  void review(Role role, bool has_enough, std::vector<LinkOrder>& orders) {
    const auto spread = has_enough ? spread_ : Millis{0};
    if (std::exchange(told_[role], spread) != spread) {
      orders.emplace_back(PaceRedials{role, spread});
    }
  }

 private:
  Millis spread_{0};
  std::map<Role, Millis> told_;  ///< The longest random reconnect delay last ordered, by role.
};

}  // namespace hearth
