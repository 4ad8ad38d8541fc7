#pragma once
// A tunnel carries a connection to a server through an edge, inside TLS: docs/dev/formats/edge.md.

#include <cstddef>
#include <string_view>

namespace hearth::edge {

/// The server name of a tunnel's ClientHello begins with this.
inline constexpr std::string_view tunnel_label = "hearth-tunnel.";
/// The client's first line is HOST:PORT of the server, and a line feed.
inline constexpr std::size_t tunnel_line_bytes_max = 262;
/// The edge's first byte, once the server has accepted.
inline constexpr char tunnel_opened = '+';

}  // namespace hearth::edge
