#pragma once

#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/network/tunnel_routes.hpp"

namespace hearth {

/// Begins to open a tunnel, and returns its non-blocking local end at once. Its first byte is
/// `edge::tunnel_opened`, or it ends without one. After that byte it is a connection to the server.
/// Closing it gives the tunnel up. One thread carries all tunnels, and starts at the first.
[[nodiscard]] UniqueFd dial_tunnel(const TunnelRoute& route);

}  // namespace hearth
