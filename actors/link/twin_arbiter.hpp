#pragma once

#include "actors/link/link_output.hpp"
#include "actors/link/session_table.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace hearth::link {

/// TwinArbiter decides between two processes with the keys of one node, as after its data folder
/// was copied. They must not throw each other out, as a newer connection does: the elder stays, and
/// the other one is told to stop. A node that has started again is no twin: its process of before
/// answers no more.
///
/// If `hold` holds a fresh session, the link pings the old one. Its pong leads to `judge`; without
/// one, `overdue` names it. The process that is refused calls `on_duplicate`. It is pure.
class TwinArbiter {
 public:
  TwinArbiter(const LinkSelf& self, const seal::NodeList& nodes, const LinkLimits& limits,
              SessionTable& sessions)
      : self_(self), nodes_(nodes), limits_(limits), sessions_(sessions) {}

  /// If another process has the peer's session, makes `fresh` wait and returns that session.
  [[nodiscard]] LinkSession* hold(LinkSession& fresh, const PeerProven& proven, Instant now);

  enum class Verdict : std::uint8_t { none, drop_fresh, refuse_old, refuse_fresh };
  /// The process of `old` has answered, so both run. The fresh session is `old.heir`.
  [[nodiscard]] Verdict judge(LinkSession& old);
  /// The frame that tells the younger process about `elder`.
  [[nodiscard]] OutFrame refusal(const LinkSession& elder) const;
  /// The old sessions whose process has neither answered nor gone in time, and so runs no more.
  [[nodiscard]] std::vector<std::uint64_t> overdue(Instant now) const;

  /// `judge` says that this process is the younger one, and its session ends in any case. Returns
  /// `Rejected` if it may not say so, `IdentityTaken` if we must stop, or nothing if we ask again.
  [[nodiscard]] std::optional<LinkOutput> on_duplicate(const PeerInfo& judge,
                                                       const FrameReceived& frame, Instant now);

 private:
  [[nodiscard]] bool may_outlive(std::uint64_t elder, Instant now);

  const LinkSelf& self_;
  const seal::NodeList& nodes_;
  const LinkLimits& limits_;
  SessionTable& sessions_;
  std::optional<Instant> twin_met_at_;  ///< When another process was first said to be the elder.
};

}  // namespace hearth::link
