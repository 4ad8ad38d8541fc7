#pragma once

#include "actors/home/home_parking.hpp"
#include "actors/home/super_peer_choice.hpp"
#include "actors/runtime/step.hpp"

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

namespace hearth::home {

/// Attachments decides at which super-peers a home registers (attaches), so that its clients can
/// reach it there. An attachment lasts for one session, and is not stored. A super-peer that turns
/// the home away is skipped for `refused_pause`, and `SuperPeerChoice` finds another.
///
/// Report connections with `up` and `down`. Send `AttachHome` where `is_wanted_at` is true, and
/// report the answer with `accepted` or `refused`. Call `connect` after every change.
class Attachments {
 public:
  /// How long to skip a super-peer that refused the home: it was draining, full or a clock was off.
  static constexpr Millis refused_pause{10'000};

  explicit Attachments(std::vector<PlacedNode> around)
      : choice_(Neighbourhood(std::move(around))) {}

  void replace(std::vector<PlacedNode> around) { choice_.replace(std::move(around)); }
  void up(const PeerInfo& peer, Instant now);
  void down(const PeerDown& peer);
  void busy(const PeerBusy& peer, Instant now) { choice_.expect(peer.node, peer.retry_after, now); }
  /// Records that `super_peer` attached the home. Returns false if it has disconnected meanwhile.
  [[nodiscard]] bool accepted(const NodeId& super_peer);
  /// Records a refused attachment. Returns true if the caller should `close` that super-peer.
  [[nodiscard]] bool refused(const NodeId& super_peer, ErrorCode why, Instant now);
  /// Starts to move away from `super_peer`. The home stays there until it is attached elsewhere.
  void close(const NodeId& super_peer, Instant now) { choice_.close(super_peer, now); }
  /// Call it at every tick. Returns the connected super-peers, except those in refusal backoff.
  [[nodiscard]] std::vector<NodeId> review(Instant now);
  /// Appends commands to dial the super-peers that are chosen or being evaluated, and to drop the
  /// rest. If the account was deleted, it drops them all.
  void connect(bool is_account_closed, std::vector<LinkOrder>& orders);

  /// Whether the home has chosen `super_peer` (which must be connected) but not registered there.
  [[nodiscard]] bool is_wanted_at(const NodeId& super_peer) const;
  [[nodiscard]] const std::map<NodeId, PeerInfo>& connected() const { return up_; }
  /// The id of the session in which the home attached, by super-peer.
  [[nodiscard]] const std::map<NodeId, std::uint64_t>& sessions() const { return attached_; }
  [[nodiscard]] bool empty() const { return attached_.empty(); }
  /// Whether the home is connected to at least two chosen super-peers that it is not leaving.
  [[nodiscard]] bool has_enough() const;
  [[nodiscard]] bool is_settled() const {
    return choice_.is_settled() && attached_.size() == up_.size();
  }
  /// The attached super-peers to name in a ticket, the signed permission for a client to reach the
  /// home. One that the home is leaving is a last resort.
  [[nodiscard]] std::vector<NodeId> for_ticket() const;
  [[nodiscard]] HomeParking::SuperPeers for_parking(const seal::NodeList& nodes) const;

 private:
  SuperPeerChoice choice_;
  std::vector<NodeId> dialled_;  ///< The super-peers that `connect` last ordered to be connected.
  std::map<NodeId, PeerInfo> up_;
  std::map<NodeId, std::uint64_t> attached_;
  std::map<NodeId, Instant> paused_until_;
};

}  // namespace hearth::home
