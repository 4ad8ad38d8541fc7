#pragma once
// The header with which a proxy, such as nginx or HAProxy, names the client of a connection.
// Source: "The PROXY protocol, versions 1 & 2" (proxy-protocol.txt of HAProxy), section 2.

#include "messages/base/address_range.hpp"
#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <optional>

namespace hearth::edge {

/// Version 1 needs 107 bytes at most. The rest is room for the extensions of version 2.
inline constexpr std::size_t proxy_header_bytes_max = 4096;

struct ProxyHeader {
  std::size_t size = 0;  ///< The header's length in bytes. The client's data follows it.
  /// Empty for the proxy's own connection, such as a health check, or a client with no IP address.
  std::optional<AddressRange> client;
  friend bool operator==(const ProxyHeader&, const ProxyHeader&) = default;
};

/// Parses the PROXY header that starts `bytes`, or returns nothing while it is incomplete. It skips
/// extensions, and so inspects at most 107 bytes. Errors: `message_malformed`, `frame_oversized`.
[[nodiscard]] Result<std::optional<ProxyHeader>> parse_proxy_header(BytesView bytes);

}  // namespace hearth::edge
