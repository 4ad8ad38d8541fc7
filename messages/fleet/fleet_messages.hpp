#pragma once
// The messages by which super-peers and edges join with a token: docs/dev/formats/fleet.md.

#include "messages/base/ids.hpp"
#include "messages/edge/home_name.hpp"
#include "messages/envelope/message_kind.hpp"
#include "messages/seal/digest.hpp"
#include "messages/seal/endpoint.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::fleet {

enum class Action : std::uint8_t { add_super_peer, remove_super_peer, permit_edge };

/// From a client with throw-away keys, on behalf of the member with `keys`, to a directory's actor
/// "fleet". A repeated request changes nothing. Refused: `not_allowed` (a proof fails),
/// `wrong_role` (only a root key may do that), `already_exists` (another node has the address),
/// `limit_reached`, `value_invalid`.
struct ChangeFleet {
  static constexpr MessageKind kind{600};
  Action action = Action::add_super_peer;
  PublicKeys keys = {};
  Signature key_proof = {};                  ///< See `seal::prove_member`.
  seal::Mac token_proof = {};                ///< See `seal::prove_token`. Leaving needs none.
  std::string region = {};                   ///< Of a super-peer that joins.
  std::vector<seal::Endpoint> control = {};  ///< Likewise.
  std::vector<seal::Endpoint> data = {};     ///< Likewise.
  edge::EdgeService service = {};            ///< Of an edge.
  friend bool operator==(const ChangeFleet&, const ChangeFleet&) = default;
};

struct FleetChanged {
  static constexpr MessageKind kind{601};
  Bytes signed_list;  ///< The directory's newest node list, with the change.
  Bytes permit;       ///< Empty, except for an edge.
  friend bool operator==(const FleetChanged&, const FleetChanged&) = default;
};

}  // namespace hearth::fleet
