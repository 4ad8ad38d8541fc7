#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"
#include "messages/link/features.hpp"
#include "messages/seal/identity.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace hearth::link {

/// Who this node is to its peers.
struct LinkSelf {
  seal::Identity identity;
  Role role = Role::none;
  std::string region;      ///< As in the node list; empty for homes and clients, which have none.
  std::uint16_t load = 0;  ///< Of a super-peer, as it tells those who connect: of `load_full`.
  /// Drawn when the process started, at `started`. 0: others may have the same keys, as the
  /// commands of a device do.
  std::uint64_t run = 0;
  Instant started{};
  std::uint64_t features = feature_floor;  ///< Announced; the link machine adds its own.
  std::optional<Signature> binding = {};  ///< Of its keys to its role. It saves signing that again.
  std::uint32_t release = 0;              ///< Of a home: see `release_shift`.
};

/// The time of an input.
struct LinkTime {
  Instant now;
  WallTime wall;
};

/// Whom a channel is opened to: keys, role and region must all turn out as said.
struct Contact {
  PublicKeys keys;
  Role role = Role::none;
  std::string region;
};

/// Nodes of the node list know each other's keys beforehand; homes and clients are not listed.
[[nodiscard]] constexpr bool is_listed(Role role) {
  return role == Role::directory || role == Role::super_peer;
}

}  // namespace hearth::link
