#pragma once

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "storage/event_log.hpp"

#include <optional>
#include <vector>

namespace hearth::home {

/// LanAdmission decides when a home accepts sessions directly from its LAN instead of through a
/// tunnel: only while the service is unavailable, because servers enforce suspensions, and only for
/// one offline grace after a directory last answered. It stores how much of the grace is used, so
/// that a restart does not renew it. Call `recover` first, and `review` at every tick.
class LanAdmission {
 public:
  using Appends = std::vector<storage::Append>;

  /// How long the service must be unavailable before LAN sessions are accepted, so that a start or
  /// a change of servers does not count as an outage.
  static constexpr Millis open_after{2000};
  /// When the service is back, clients have this long to replace their LAN sessions by tunnels.
  static constexpr Millis close_after{15'000};

  explicit LanAdmission(Millis grace) : grace_(grace) {}

  /// Loads how much of the offline grace was used before this start. Error: `log_corrupt`.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  /// Call it when a directory has sent the account's devices. It renews the offline grace.
  void heard(Appends& out);
  /// Updates whether LAN sessions are accepted. `is_served`: the home is attached to a super-peer,
  /// and directories answer or the home is dormant or waking. `unheard_for`: the time since the
  /// last `heard`, or since the start.
  void review(bool is_served, Millis unheard_for, Instant now, Appends& out);

  [[nodiscard]] bool is_open() const { return !is_served_ && is_due_ && !is_grace_over_; }
  /// Whether existing LAN sessions may continue.
  [[nodiscard]] bool keeps_sessions() const { return !(is_served_ && is_due_) && !is_grace_over_; }
  [[nodiscard]] bool is_grace_over() const { return is_grace_over_; }
  /// Whether a delay or the offline grace is running out, so that `review` must be called on time.
  [[nodiscard]] bool is_waiting() const { return since_ && (!is_due_ || is_open()); }

 private:
  Millis grace_;
  Millis used_before_{0};  ///< The offline grace used before this start. `heard` resets it.
  Millis recorded_{0};     ///< The used offline grace as last written to the log, or zero.
  bool is_served_ = false;
  std::optional<Instant> since_;  ///< When `is_served_` last changed.
  bool is_due_ = false;           ///< `is_served_` has held for `open_after` or `close_after`.
  bool is_grace_over_ = false;
};

}  // namespace hearth::home
