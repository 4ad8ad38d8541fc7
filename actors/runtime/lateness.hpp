#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"

#include <bitset>
#include <map>
#include <optional>

namespace hearth {

/// Lateness finds the peers that answer much later than they used to, while most others do not.
/// Each is compared with its own best time, so distance is no fault. A delay that most of them
/// share is the observer's or the network's, and makes no peer late. It is pure.
class Lateness {
 public:
  /// An answer is delayed if it exceeds the peer's best time by this much, and is twice as long.
  static constexpr Millis margin{200};
  /// Caps a peer's best time, so that a peer that was slow from the start can count as delayed.
  static constexpr Millis best_max{300};
  static constexpr Millis late_after{2000};
  /// The least time that a peer stays marked as slow, so that traffic does not flap to and from it.
  static constexpr Millis late_for{20'000};
  /// The time that a peer stays marked as slow doubles with each quick relapse, up to this limit.
  static constexpr Millis late_for_most{640'000};

  void observe(const NodeId& peer, Millis took, Instant now);
  /// Stops comparing the answer times of `peer` with the others'. Its best time is remembered.
  void lose(const NodeId& peer) { present_.erase(peer); }
  /// Marks `peer` as slow for a while, when the caller has found that out by other means.
  void find_late(const NodeId& peer, Instant now);

  /// Whether `took` is too long for an exchange of `round_trips` round trips with this peer.
  [[nodiscard]] bool is_delayed(const NodeId& peer, Millis took, int round_trips = 1) const;
  [[nodiscard]] bool is_late(const NodeId& peer, Instant now) const;
  /// Whether `peer` is delayed again and again, as on a line that loses packets, while at least
  /// half of all peers have not been lately. It must have been observed, and not lost since.
  [[nodiscard]] bool is_often_delayed(const NodeId& peer) const;
  [[nodiscard]] bool are_all_delayed() const;

 private:
  struct Present {
    bool is_delayed = false;
    std::optional<Instant> outlier_since;
    std::bitset<32> delays;  ///< Of its last answers.
  };
  struct Known {
    Millis best = best_max;
    Instant late_until = Instant::min();
    Millis stays_late = late_for;
  };

  [[nodiscard]] std::size_t delayed() const;

  std::map<NodeId, Present> present_;
  std::map<NodeId, Known> known_;
};

}  // namespace hearth
