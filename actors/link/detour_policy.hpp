#pragma once

#include "actors/link/session_table.hpp"
#include "actors/link/tunnel_table.hpp"

#include <cstdint>
#include <optional>
#include <set>

namespace hearth::link {

/// DetourPolicy decides when a home that cannot reach a directory calls it through each of its
/// super-peers in turn (a detour), and which detours a super-peer carries. The channel is encrypted
/// end to end, so a super-peer can neither read nor change what the directory says.
///
/// A home calls `on_dial` for each direct try. When one fails it opens `next_tunnel`, calls
/// `on_detour` for the new session, and then `remove` for the failed one. It is pure.
class DetourPolicy {
 public:
  DetourPolicy(Role role, const LinkLimits& limits, SessionTable& sessions)
      : role_(role), limits_(limits), sessions_(sessions) {}

  /// Notes whether this dial may be retried through a super-peer. `attempt` counts dials from 0.
  void on_dial(std::uint64_t session, Role callee, std::uint32_t attempt);
  void on_detour(std::uint64_t session) { calls_.insert(session); }
  void remove(std::uint64_t session) { calls_.erase(session); }

  /// Returns the deadline of any unauthenticated session. An unanswered dial times out early if a
  /// super-peer can carry the next attempt.
  [[nodiscard]] Instant handshake_deadline(const LinkSession& session) const;
  /// Returns the tunnel for the next attempt after `failed`, or nothing if no detour is left.
  [[nodiscard]] std::optional<TunnelEnd> next_tunnel(const LinkSession& failed) const;
  /// Returns a detour session that is old enough to close, so that a direct dial is tried again.
  [[nodiscard]] std::optional<std::uint64_t> expired(Instant now) const;

  /// Whether a super-peer accepts a home's new tunnel to a directory. Each home has a quota.
  [[nodiscard]] static bool admits(const TunnelEnd& end, const TunnelTable& tunnels);
  [[nodiscard]] bool may_forward_to(const LinkSession& directory) const;

 private:
  [[nodiscard]] const LinkSession* next_carrier(const LinkSession& tried) const;

  Role role_;
  const LinkLimits& limits_;
  SessionTable& sessions_;
  /// A home's sessions with directories that go through a super-peer, or may be retried that way.
  std::set<std::uint64_t> calls_;
};

}  // namespace hearth::link
