#pragma once
// TCP sockets of a link, for IPv4 and IPv6 alike. No function blocks.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/seal/endpoint.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/network/address.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth {

/// A socket that listens on `host`, a numeric address, and `port`; port 0 takes a free one.
/// "::" accepts IPv4 too, whatever net.ipv6.bindv6only says, and means 0.0.0.0 without IPv6.
///
/// Errors: `in_use`, `not_readable` (not permitted), `value_invalid` (no numeric address),
/// `not_found` (no such address here), `limit_reached` (descriptors). The detail names host and
/// port.
[[nodiscard]] Result<UniqueFd> listen_on(const std::string& host, std::uint16_t port);

struct Listeners {
  std::vector<UniqueFd> sockets;
  std::vector<seal::Endpoint> bound;  ///< With the ports that the kernel chose.
};
/// Calls `listen_on` for each endpoint.
[[nodiscard]] Result<Listeners> listen_on_all(const std::vector<seal::Endpoint>& endpoints);

/// Where a listening socket listens: its own address and the port that it was given.
[[nodiscard]] Result<seal::Endpoint> local_endpoint(int fd);

/// The inverse of `numeric_address`. The host is empty unless the address is IPv4 or IPv6.
[[nodiscard]] seal::Endpoint numeric_endpoint(const SocketAddress& address);

[[nodiscard]] bool is_ipv6_socket(int fd);

/// Begins to connect and returns at once; the multiplexer sees how it ends.
/// It connects from `source` if that is of the same address family.
/// Errors: `unreachable`, `limit_reached`.
[[nodiscard]] Result<UniqueFd> start_connect(const SocketAddress& address,
                                             const SocketAddress& source = {});

/// For connections that carry small, urgent messages and must notice a dead peer.
void tune_connection(int fd);

/// Makes a socket fail now, even one that is still connecting. Whoever owns it closes it.
void break_connection(int fd);

/// How long a socket that was just accepted has waited since its first bytes, or its handshake.
[[nodiscard]] Millis time_in_backlog(int fd);

/// The IP address at the other end, or an empty text.
[[nodiscard]] std::string peer_address(int fd);

/// What one party at the other end is taken to control: an IPv4 address, or an IPv6 /64.
[[nodiscard]] std::string source_of(int fd);

}  // namespace hearth
