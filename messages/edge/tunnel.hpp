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

/// At this label below its domain, the edge itself answers `GET /healthz` over TLS.
inline constexpr std::string_view check_label = "check.";
/// The body of that answer while the edge is ready. Another web server on the port has another.
inline constexpr std::string_view check_answer = "This Hearth edge is ready.\n";
inline constexpr std::string_view check_refusal = "This edge is not ready.\n";
/// At the same label, `GET /cluster` is answered with this and the name of the edge's cluster.
inline constexpr std::string_view cluster_answer = "This Hearth edge belongs to ";

}  // namespace hearth::edge
