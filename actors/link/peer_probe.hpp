#pragma once

#include "messages/base/types.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace hearth::link {

/// PeerProbe measures the round trip of one session from its pings, and tells when a pong is
/// overdue. The link calls `sent` for each ping and `answered` for each pong. Pure.
class PeerProbe {
 public:
  static constexpr std::size_t unanswered_max = 32;
  static constexpr std::size_t samples_kept = 9;

  explicit PeerProbe(Millis handshake) : samples_{handshake}, round_trip_(handshake) {}

  void sent(std::uint64_t correlation, Instant now);
  /// Records a pong. Pongs arrive in order, so all earlier pings count as answered too.
  void answered(std::uint64_t correlation, Instant now);

  /// The median of the last samples, or the smaller of the last two if that is larger. It follows
  /// a slower line after two pongs, and ignores a single late one.
  [[nodiscard]] Millis round_trip() const { return round_trip_; }
  [[nodiscard]] Instant last_sent() const { return last_sent_; }
  /// When the oldest unanswered ping is overdue: `patience` plus three round trips after it was
  /// sent, or after `not_before` if that is later. `Instant::max()` if all pings are answered.
  [[nodiscard]] Instant overdue_at(Millis patience, Instant not_before) const;

  [[nodiscard]] bool is_silent() const { return is_silent_; }
  /// Records `is_silent`. Returns true (notify the node's actors) if that has changed, or the round
  /// trip has moved by over a quarter and over 50 ms, since the last true result.
  [[nodiscard]] bool update(bool is_silent);

 private:
  struct Ping {
    std::uint64_t correlation = 0;
    Instant sent;
  };

  std::vector<Ping> unanswered_;  ///< Oldest first.
  std::vector<Millis> samples_;
  Millis round_trip_;
  Millis reported_round_trip_{0};
  Instant last_sent_{};
  bool is_silent_ = false;
};

}  // namespace hearth::link
