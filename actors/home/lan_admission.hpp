#pragma once

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "storage/event_log.hpp"

#include <optional>
#include <vector>

namespace hearth::home {

/// LanAdmission decides when a home accepts sessions directly from its LAN instead of through a
/// tunnel: only while the service is unavailable, because servers enforce suspensions, and only for
/// a limited time (the offline grace) after a directory last answered. It stores the time used, so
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

  /// Loads how long the home had run without a directory before this start. Error: `log_corrupt`.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  /// Call it when a directory has sent the account's devices. It resets the time spent offline.
  void heard(Appends& out);
  /// Updates whether LAN sessions are accepted. `is_served`: the home is attached to a super-peer,
  /// and directories answer or polling is paused or just resuming. `unheard_for`: the time since a
  /// directory last answered, or since the start.
  void review(bool is_served, Millis unheard_for, Instant now, Appends& out);

  [[nodiscard]] bool is_open() const { return !is_served_ && is_due_ && !is_grace_over_; }
  /// Whether existing LAN sessions may continue.
  [[nodiscard]] bool keeps_sessions() const { return !(is_served_ && is_due_) && !is_grace_over_; }
  [[nodiscard]] bool is_grace_over() const { return is_grace_over_; }
  /// Whether a timeout that allows or ends LAN sessions is running, so `review` must be on time.
  [[nodiscard]] bool is_waiting() const { return since_ && (!is_due_ || is_open()); }

 private:
  Millis grace_;
  Millis used_before_{0};  ///< Time without a directory before this start; zero once one answers.
  Millis recorded_{0};     ///< The time without a directory as last written to the log, or zero.
  bool is_served_ = false;
  std::optional<Instant> since_;  ///< When the service last became available or unavailable.
  bool is_due_ = false;  ///< The outage has lasted `open_after`, or the recovery `close_after`.
  bool is_grace_over_ = false;
};

}  // namespace hearth::home
