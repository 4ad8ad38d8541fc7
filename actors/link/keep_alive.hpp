#pragma once

#include "actors/link/rejection.hpp"
#include "actors/link/request_table.hpp"
#include "actors/link/session_table.hpp"

#include <cstdint>
#include <utility>
#include <vector>

namespace hearth::link {

/// KeepAlive decides which authenticated sessions are pinged, and which are closed because the peer
/// is silent or does not read. An idle node ("at rest") pings seldom. The link calls `start` at its
/// first session, the `on_` methods as things happen, and `sweep` at `wake_at`. It is pure.
class KeepAlive {
 public:
  KeepAlive(Role role, const LinkLimits& limits, SessionTable& sessions,
            const RequestTable& requests)
      : role_(role),
        limits_(limits),
        sessions_(sessions),
        requests_(requests),
        ping_at_rest_(limits.ping_at_rest) {}

  void start(Instant now);
  void on_proven(Instant now);
  void on_request(LinkSession& session, Instant now);
  /// Call it when an idle home's heartbeats stop, so that pings must again show the peer is alive.
  void on_beats_ended(LinkSession& session, Instant now);
  void on_closed(const LinkSession& session);

  /// Sets whether the node is idle. With false, all sessions are due for a liveness check at once.
  void set_at_rest(bool is_at_rest, Instant now);
  [[nodiscard]] bool is_at_rest() const { return is_at_rest_; }

  struct Due {
    std::vector<std::uint64_t> pings;
    std::vector<std::pair<std::uint64_t, Rejection>> closes;
  };
  /// Returns the sessions to ping or close, and expires requests that actors have left unanswered.
  [[nodiscard]] Due sweep(Instant now);
  [[nodiscard]] Instant wake_at() const { return sessions_.empty() ? Instant::max() : next_check_; }

 private:
  /// The keep-alive timeouts of one session, measured from when its peer was last heard.
  struct Watch {
    Millis ping_after;
    Millis silence_max;
    Millis look_after;  ///< Until it is silent this long, the session is not checked for a ping.
  };

  [[nodiscard]] Watch watch_of(const LinkSession& session) const;
  [[nodiscard]] Instant check_due(const LinkSession& session, const Watch& watch,
                                  Instant now) const;
  void expect_word(LinkSession& session, Instant now) const;

  Role role_;
  const LinkLimits& limits_;
  SessionTable& sessions_;
  const RequestTable& requests_;
  Millis ping_at_rest_;
  bool is_at_rest_ = false;
  Instant next_check_{};
};

}  // namespace hearth::link
