#pragma once
// How data connections behave on the wire. Linux gives accepted sockets what their listener has,
// so it is set once, there.

#include "messages/base/result.hpp"

#include <chrono>
#include <cstddef>
#include <string>

namespace hearth {

struct SocketSetup {
  /// See `SpliceEngineOptions::buffer_bytes`.
  std::size_t buffer_bytes = 0;
  /// Kept where the kernel offers it; empty: the kernel's default.
  std::string congestion_control = "bbr";
};

/// Starts listening on a bound socket. Errors: `in_use`, `value_invalid` (not a bound TCP socket).
Result<void> listen_for_data(int listener, const SocketSetup& setup);

/// Sends without delay, queues little that is unsent, and notices a peer that has vanished.
void tune_data_socket(int socket);

/// Lets the peer stop reading for any time. Linux counts a closed window against the user timeout.
void allow_stalls(int socket);

/// The kernel's estimate, or zero.
[[nodiscard]] std::chrono::microseconds round_trip_of(int socket);

/// Whether the kernel grants `option`, SO_RCVBUF or SO_SNDBUF, in full. It silently cuts a size to
/// net.core.rmem_max or wmem_max, and then no longer tunes that buffer.
[[nodiscard]] bool grants_buffer(int option, std::size_t bytes);

/// Lets about `bytes` wait unread, and more once the reader has taken more in a round trip.
/// Precondition: the kernel grants that much.
void bound_unread(int socket, std::size_t bytes);

/// Lets about `bytes` wait unsent. What is in flight does not count.
void bound_unsent(int socket, std::size_t bytes);

/// epoll reports the socket readable only when so much has arrived, or its buffer is full.
void wake_after_bytes(int socket, std::size_t bytes);

/// Makes the next close(2) a reset: what is queued is dropped, the peer hears at once.
void reset_on_close(int socket);

}  // namespace hearth
