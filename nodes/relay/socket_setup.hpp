#pragma once
// How data connections behave on the wire. Linux gives accepted sockets what their listener has,
// so it is set once, there.

#include "messages/base/result.hpp"

#include <chrono>
#include <cstddef>
#include <string>

namespace hearth {

struct SocketSetup {
  /// What the relay may hold of one direction, each way; the kernel may allow less
  /// (net.core.rmem_max, wmem_max). Bounds how stale a stream is after a seek.
  std::size_t buffer_bytes = std::size_t{2} << 20U;
  /// Kept where the kernel offers it; empty: the kernel's default.
  std::string congestion_control = "bbr";
};

/// Starts listening on a bound socket. Errors: `in_use`, `value_invalid` (not a bound TCP socket).
Result<void> listen_for_data(int listener, const SocketSetup& setup);

/// Sends without delay, and notices a peer that has vanished.
void tune_data_socket(int socket);

/// Lets the peer stop reading for any time. Linux counts a closed window against the user timeout.
void allow_stalls(int socket);

/// The kernel's estimate, or zero.
[[nodiscard]] std::chrono::microseconds round_trip_of(int socket);

/// Lets about `bytes` wait unread in `from`, and as many unsent in `to`.
void bound_buffers(int from, int to, std::size_t bytes);

/// epoll reports the socket readable only when so much has arrived, or its buffer is full.
void wake_after_bytes(int socket, std::size_t bytes);

/// Makes the next close(2) a reset: what is queued is dropped, the peer hears at once.
void reset_on_close(int socket);

}  // namespace hearth
