#pragma once
// How a client learns where its home accepts direct connections: docs/dev/formats/direct_path.md.

#include "messages/envelope/message_kind.hpp"
#include "messages/seal/endpoint.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace hearth::home {

inline constexpr std::size_t direct_addresses_max = 8;
/// The longest text of an IPv6 address.
inline constexpr std::size_t direct_host_bytes_max = 45;
/// Clients do not dial the ports of system services.
inline constexpr std::uint16_t direct_port_min = 1024;

/// The way that the bytes of a stream take. A receiver keeps a number that it does not know.
enum class PathKind : std::uint8_t {
  relay = 0,
  lan = 1,     ///< An address in a network that both ends are in.
  ipv6 = 2,    ///< A global IPv6 address.
  mapped = 3,  ///< A public IPv4 address, usually of a router that forwards the port.
  local = 4,   ///< The home itself serves the player. Never sent.
};

/// Why a home has no address of some kind. A receiver keeps a number that it does not know.
enum class PathObstacle : std::uint8_t {
  none = 0,
  turned_off = 1,
  not_allowed = 2,  ///< The owner has not allowed paths over the internet.
  no_address = 3,
  searching = 4,  ///< The router has not answered yet.
  no_router = 5,
  router_refused = 6,
  double_nat = 7,
  cannot_listen = 8,
};

struct DirectAddress {
  PathKind kind = PathKind::lan;
  seal::Endpoint endpoint;  ///< The host is numeric.
  friend bool operator==(const DirectAddress&, const DirectAddress&) = default;
};

/// From a client to "home". From now on the home accepts the data key of this session at its direct
/// addresses. Answer: `AddressesShown`.
struct ShowAddresses {
  static constexpr MessageKind kind{318};
  friend bool operator==(const ShowAddresses&, const ShowAddresses&) = default;
};

struct AddressesShown {
  static constexpr MessageKind kind{319};
  std::vector<DirectAddress> addresses = {};  ///< At most `direct_addresses_max`.
  PathObstacle lan = PathObstacle::turned_off;
  PathObstacle ipv6 = PathObstacle::turned_off;
  PathObstacle mapped = PathObstacle::turned_off;
  friend bool operator==(const AddressesShown&, const AddressesShown&) = default;
};

}  // namespace hearth::home
