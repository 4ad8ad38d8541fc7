#pragma once

#include "actors/home/home_parking.hpp"
#include "actors/home/super_peer_choice.hpp"
#include "actors/runtime/step.hpp"

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

namespace hearth::home {

/// Attachments decides at which super-peers a home asks to be attached, and where its clients can
/// meet it. An attachment holds for one session. A super-peer that had no room is left out of
/// `review` for `refused_pause`, and `SuperPeerChoice` finds another.
///
/// Report connections with `up` and `down`. Ask a super-peer for which `is_wanted_at` holds, and
/// report its answer with `accepted` or `refused`. Any change may alter the choice, so follow it
/// with `connect`. It is pure.
class Attachments {
 public:
  /// Of a super-peer that drains or is full, where no other takes the home.
  static constexpr Millis refused_pause{10'000};

  explicit Attachments(std::vector<PlacedNode> around)
      : choice_(Neighbourhood(std::move(around))) {}

  void replace(std::vector<PlacedNode> around) { choice_.replace(std::move(around)); }
  void up(const PeerInfo& peer, Instant now);
  void down(const PeerDown& peer);
  void busy(const PeerBusy& peer, Instant now) { choice_.expect(peer.node, peer.retry_after, now); }
  /// Returns false if the connection has ended meanwhile.
  [[nodiscard]] bool accepted(const NodeId& super_peer);
  /// Returns true if the home is to look elsewhere, for which the caller calls `close`.
  [[nodiscard]] bool refused(const NodeId& super_peer, ErrorCode why, Instant now);
  /// Others are dialled at once, and `super_peer` is left when they have the home.
  void close(const NodeId& super_peer, Instant now) { choice_.close(super_peer, now); }
  /// Call it at every tick. Returns the connected super-peers that may be asked again.
  [[nodiscard]] std::vector<NodeId> review(Instant now);
  /// Dials and lets go as the choice has changed. Nobody is to meet a home whose account is closed.
  void connect(bool is_account_closed, std::vector<LinkOrder>& orders);

  /// `super_peer`, which must be connected, is chosen and has not taken the home in this session.
  [[nodiscard]] bool is_wanted_at(const NodeId& super_peer) const;
  [[nodiscard]] const std::map<NodeId, PeerInfo>& connected() const { return up_; }
  /// The session of each attachment, by super-peer.
  [[nodiscard]] const std::map<NodeId, std::uint64_t>& sessions() const { return attached_; }
  [[nodiscard]] bool empty() const { return attached_.empty(); }
  /// Whether it is connected to two super-peers that it means to stay at.
  [[nodiscard]] bool has_enough() const;
  [[nodiscard]] bool is_settled() const {
    return choice_.is_settled() && attached_.size() == up_.size();
  }
  /// Only then does the home hear of changes to its account while it has no directory.
  [[nodiscard]] bool can_wake_home() const;
  /// Names one that the home is leaving only where it can be met nowhere else.
  [[nodiscard]] std::vector<NodeId> for_ticket() const;
  [[nodiscard]] HomeParking::SuperPeers for_parking(const seal::NodeList& nodes) const;

 private:
  SuperPeerChoice choice_;
  std::vector<NodeId> dialled_;  ///< As the link was told.
  std::map<NodeId, PeerInfo> up_;
  std::map<NodeId, std::uint64_t> attached_;
  std::map<NodeId, Instant> paused_until_;
};

}  // namespace hearth::home
