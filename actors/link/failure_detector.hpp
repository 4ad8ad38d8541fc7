#pragma once

#include "actors/link/peer_probe.hpp"
#include "actors/link/request_table.hpp"
#include "actors/link/session_table.hpp"
#include "actors/runtime/lateness.hpp"

#include <cstdint>
#include <map>
#include <optional>

namespace hearth::link {

/// FailureDetector probes the sessions that a failover depends on: those between directories, and
/// those of a client with the servers that it is using. It reports an overdue pong long before
/// `KeepAlive` closes the session. Call `add` and `remove` for authenticated sessions, the `on_`
/// methods for their traffic, and `check` for each of `probes` at `wake_at`. It is pure.
class FailureDetector {
 public:
  FailureDetector(Role role, const LinkLimits& limits, SessionTable& sessions,
                  const RequestTable& requests)
      : role_(role), limits_(limits), sessions_(sessions), requests_(requests) {}

  void add(const LinkSession& session);
  void remove(std::uint64_t session);

  void on_request(LinkSession& session, const RequestTable::Departure& request, Instant now);
  /// Starts to time a ping. Call it before sending, as the session's byte count is the ping's id.
  void on_ping(const LinkSession& session, Instant now);
  /// Returns the peer's health if that has changed.
  [[nodiscard]] std::optional<PeerHealth> on_pong(LinkSession& session, const FrameHeader& pong,
                                                  Instant now);

  /// Whether most other directories were recently silent, or one of them reported this one as late.
  /// The verdict lingers, because a congested network looks healthy briefly after each reconnect.
  [[nodiscard]] bool is_poorly_connected(Instant now) const {
    return now < poorly_connected_until_;
  }

  struct Finding {
    std::optional<PeerHealth> health;  ///< Set only if the peer's health has changed.
    bool needs_ping = false;
    bool needs_batches = false;
    bool needs_spares = false;
  };
  [[nodiscard]] Finding check(const LinkSession& session, bool is_at_rest, Instant now);
  /// The ping state of each monitored session, keyed by session number.
  [[nodiscard]] const std::map<std::uint64_t, PeerProbe>& probes() const { return probes_; }
  /// When `check` is next needed: to ping, to notice a missing pong, or to send batched frames.
  [[nodiscard]] Instant wake_at(bool is_at_rest) const;

 private:
  void review_own_lines(Instant now);
  [[nodiscard]] Instant probe_due(const LinkSession& session, const PeerProbe& probe,
                                  bool is_at_rest) const;
  [[nodiscard]] Instant silent_at(const LinkSession& session, const PeerProbe& probe) const;
  [[nodiscard]] std::optional<PeerHealth> report(const LinkSession& session, PeerProbe& probe,
                                                 Instant now) const;

  Role role_;
  const LinkLimits& limits_;
  SessionTable& sessions_;
  const RequestTable& requests_;
  std::map<std::uint64_t, PeerProbe> probes_;
  std::map<std::uint64_t, NodeId> peers_;  ///< The peer of each session in `probes_`.
  std::map<Role, Lateness> lateness_;
  Instant poorly_connected_until_ = Instant::min();
};

}  // namespace hearth::link
