#pragma once
// The datagram by which a home without servers is found in its own network:
// docs/dev/formats/direct_path.md.

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"
#include "messages/seal/endpoint.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace hearth::home {

/// The UDP port to which beacons are broadcast, whatever the home's direct port is.
inline constexpr std::uint16_t beacon_port = 24377;
inline constexpr std::size_t beacon_bytes = 40;

struct Beacon {
  std::string source;  ///< The numeric IPv4 address from which it is sent.
  Bytes bytes;
  friend bool operator==(const Beacon&, const Beacon&) = default;
};

/// The beacon of the home with the key `home`, whose direct port is at `endpoint`.
[[nodiscard]] Beacon make_beacon(const ExchangeKey& home, const seal::Endpoint& endpoint);

/// Where the home's direct port is, if `beacon` is that home's. Whoever knows the public key can
/// make one, so it is a hint: only the handshake proves who answers there.
[[nodiscard]] std::optional<seal::Endpoint> read_beacon(const ExchangeKey& home,
                                                        const Beacon& beacon);

}  // namespace hearth::home
