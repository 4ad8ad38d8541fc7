#pragma once

#include "actors/link/link_output.hpp"
#include "actors/link/session_table.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace hearth::link {

/// TwinArbiter decides between two processes with the keys of one node, as after its data folder
/// was copied. A newer connection normally replaces the older, so twins would evict each other
/// forever. Instead the older process stays, and the younger is told to stop. A restarted node is
/// no twin, because its previous process no longer answers.
///
/// If `hold` returns an old session, the link pings it. A pong leads to `judge`; without one,
/// `overdue` returns the session. The process that is refused calls `on_duplicate`. It is pure.
class TwinArbiter {
 public:
  TwinArbiter(const LinkSelf& self, const seal::NodeList& nodes, const LinkLimits& limits,
              SessionTable& sessions)
      : self_(self), nodes_(nodes), limits_(limits), sessions_(sessions) {}

  /// If a session of another process with the same keys conflicts, returns it; `fresh` then waits.
  [[nodiscard]] LinkSession* hold(LinkSession& fresh, const PeerProven& proven, Instant now);

  enum class Verdict : std::uint8_t { none, drop_fresh, refuse_old, refuse_fresh };
  /// Decides which of two live processes with the same keys stays. Call it when `old` has answered
  /// its ping. The rival's session is `old.heir`.
  [[nodiscard]] Verdict judge(LinkSession& old);
  /// Builds the frame that tells a duplicate process to stop, as that of `elder` started first.
  [[nodiscard]] OutFrame refusal(const LinkSession& elder) const;
  /// Returns the old sessions that did not answer a ping in time, so that newer ones replace them.
  [[nodiscard]] std::vector<std::uint64_t> overdue(Instant now) const;

  /// Handles a peer's claim that an older process runs with our keys; the session ends anyway.
  /// Returns `Rejected` for a bad claim, `IdentityTaken` if we must stop, or nothing to redial.
  [[nodiscard]] std::optional<LinkOutput> on_duplicate(const PeerInfo& judge,
                                                       const FrameReceived& frame, Instant now);

 private:
  [[nodiscard]] bool may_outlive(std::uint64_t elder, Instant now);

  const LinkSelf& self_;
  const seal::NodeList& nodes_;
  const LinkLimits& limits_;
  SessionTable& sessions_;
  std::optional<Instant> twin_met_at_;  ///< When we began to defer orders to stop as a duplicate.
};

}  // namespace hearth::link
