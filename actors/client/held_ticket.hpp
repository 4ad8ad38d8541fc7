#pragma once

#include "messages/base/types.hpp"
#include "messages/seal/ticket.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace hearth::client {

/// HeldTicket is a client's latest ticket: the short-lived, signed permission to reach one home
/// through the super-peers that it names. Its age is measured on the client's own clock.
struct HeldTicket {
  Bytes bytes;
  Instant since{};
  std::vector<NodeId> super_peers;
  std::vector<NodeId> named_before;  ///< The relays to the home before the last `replace`.

  /// Stores `next` if it parses as a permission to connect to `home`. Otherwise returns false.
  [[nodiscard]] bool replace(Bytes next, const NodeId& home, Instant now) {
    auto peeked = seal::peek_ticket(next);
    if (!peeked || peeked.value().home != home) {
      return false;
    }
    bytes = std::move(next);
    since = now;
    named_before = std::exchange(super_peers, std::move(peeked.value().super_peers));
    return true;
  }

  [[nodiscard]] bool has_expired(Instant at) const { return at - since >= limits::ticket_life; }
  [[nodiscard]] bool names(const NodeId& super_peer) const {
    return std::ranges::count(super_peers, super_peer) > 0;
  }
  /// Whether the relay `super_peer` is new in the latest renewal of the list of the home's relays.
  /// Then the home has just connected there, whereas a repeated entry may be of a dead connection.
  [[nodiscard]] bool adds(const NodeId& super_peer) const {
    return !named_before.empty() && names(super_peer) &&
           std::ranges::count(named_before, super_peer) == 0;
  }
};

}  // namespace hearth::client
