#pragma once

#include "actors/link/link_output.hpp"
#include "actors/link/rejection.hpp"
#include "actors/link/root_census.hpp"
#include "actors/runtime/durations.hpp"
#include "actors/runtime/peer_clocks.hpp"

#include <array>
#include <atomic>
#include <cstdint>
#include <map>
#include <memory>

namespace hearth::link {

/// What a link has counted and heard since its start. Written by the link actor, read by any
/// thread.
class LinkCounters {
 public:
  void count(LinkCount what) { ++counts_[static_cast<std::size_t>(what)]; }
  void count(Rejection reason) { ++rejections_[static_cast<std::size_t>(reason)]; }

  [[nodiscard]] std::uint64_t of(LinkCount what) const {
    return counts_[static_cast<std::size_t>(what)];
  }
  /// Feeds `hearth_link_rejected_total{reason}`, the label being `name_of(reason)`.
  [[nodiscard]] std::uint64_t of(Rejection reason) const {
    return rejections_[static_cast<std::size_t>(reason)];
  }

  PeerClocks clocks;
  /// Requests of homes and clients that were served, and those that the service has failed.
  Durations served;
  std::atomic<std::uint64_t> failed = 0;
  std::atomic<std::size_t> peers = 0;

  /// The newest signed node list that the link has adopted. Null while it has its first one.
  std::atomic<std::shared_ptr<const Bytes>> node_list;

  /// The directories and super-peers with which the link has a session. Never null.
  using Servers = std::map<NodeId, Role>;
  std::atomic<std::shared_ptr<const Servers>> servers{std::make_shared<const Servers>()};
  /// The last rejection of each server that has not come back upgraded. Never null.
  using Outdated = std::map<NodeId, OutdatedServer>;
  std::atomic<std::shared_ptr<const Outdated>> outdated{std::make_shared<const Outdated>()};
  /// A dormant home has left its directories, and has not failed to reach one since.
  std::atomic<bool> needs_no_directory = false;
  /// See `NodeListGossip::census`. Never null.
  std::atomic<std::shared_ptr<const RootCensus>> root_census{std::make_shared<const RootCensus>()};
  /// See `HandshakeQueue`.
  std::atomic<Instant> overloaded_until = Instant{};

 private:
  std::array<std::atomic<std::uint64_t>, link_count_count> counts_{};
  std::array<std::atomic<std::uint64_t>, rejection_count> rejections_{};
};

}  // namespace hearth::link
