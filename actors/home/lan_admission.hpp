#pragma once

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "storage/event_log.hpp"

#include <optional>
#include <vector>

namespace hearth::home {

/// LanAdmission decides when a home holds sessions that come from its own network instead of a
/// tunnel: only while the service fails it, because servers enforce suspensions, and only for one
/// offline grace since a directory was last heard. It records how much of the grace is used, so
/// that a restart does not renew it. Call `recover` first, and `review` at every tick. It is pure.
class LanAdmission {
 public:
  using Appends = std::vector<storage::Append>;

  /// A home that starts, or that turns to another server, stays quiet for so long.
  static constexpr Millis open_after{2000};
  /// When the service is back, clients have so long to replace their sessions by tunnels.
  static constexpr Millis close_after{15'000};

  explicit LanAdmission(Millis grace) : grace_(grace) {}

  /// Errors: `log_corrupt`.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  /// A directory has told who may come in.
  void heard(Appends& out);
  /// `is_served`: the home is attached to a super-peer, and directories answer. `unheard_for`: the
  /// time since `heard`, or since the start.
  void review(bool is_served, Millis unheard_for, Instant now, Appends& out);

  /// Whether new sessions are accepted.
  [[nodiscard]] bool is_open() const { return !is_served_ && is_due_ && !is_grace_over_; }
  /// Whether those that were accepted may go on.
  [[nodiscard]] bool keeps_sessions() const { return !(is_served_ && is_due_) && !is_grace_over_; }
  [[nodiscard]] bool is_grace_over() const { return is_grace_over_; }
  /// Whether time alone will change one of the above.
  [[nodiscard]] bool is_waiting() const { return since_ && (!is_due_ || is_open()); }

 private:
  Millis grace_;
  Millis used_before_{0};  ///< Of the grace, before this start.
  Millis recorded_{0};     ///< What the row says; zero without one.
  bool is_served_ = false;
  std::optional<Instant> since_;  ///< When `is_served_` last changed.
  bool is_due_ = false;           ///< `open_after` or `close_after` has passed since.
  bool is_grace_over_ = false;
};

}  // namespace hearth::home
