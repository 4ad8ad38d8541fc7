#pragma once

#include "actors/runtime/lateness.hpp"

#include <algorithm>
#include <bitset>
#include <map>
#include <set>

namespace hearth::relay {

/// LineWatch detects that a super-peer's own network or CPU is slow, from the round trips of its
/// reports to the directories. Unlike a client, it needs no other super-peer to compare with. Pure.
class LineWatch {
 public:
  static constexpr std::size_t reports_judged = 8;
  static constexpr std::size_t delays_of_a_fault = 2;

  void observe(const NodeId& directory, Millis took) {
    auto& [best, delays] = directories_[directory];
    connected_.insert(directory);
    best = std::min(best, took);
    delays <<= 1U;
    delays[0] = took > best + std::max(Lateness::margin, best);
  }
  /// Its times are kept, because a poor line also breaks connections.
  void lose(const NodeId& directory) { connected_.erase(directory); }

  [[nodiscard]] bool is_poor() const {
    return !connected_.empty() && std::ranges::all_of(connected_, [this](const NodeId& each) {
      return directories_.at(each).delays.count() >= delays_of_a_fault;
    });
  }

 private:
  struct Times {
    Millis best = Lateness::best_max;
    std::bitset<reports_judged> delays;
  };
  std::map<NodeId, Times> directories_;
  std::set<NodeId> connected_;
};

}  // namespace hearth::relay
