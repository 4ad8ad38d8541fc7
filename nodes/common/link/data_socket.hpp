#pragma once
// Socket options and readings of a data connection. Each is best effort.

#include <cstdint>
#include <optional>

namespace hearth {

/// For a connection that may be parked: keepalive often enough that a NAT remembers it.
void tune_for_parking(int socket);
/// For a connection that carries a stream: keepalive is rarer, and little waits in the kernel.
void tune_for_stream(int socket);
/// Makes `close` drop what is queued and send RST.
void reset_when_closed(int socket);
/// How many bytes the other end has acknowledged, and how many were given to the kernel, counted
/// from the same origin. Nothing if the kernel does not tell.
struct SendProgress {
  std::uint64_t acknowledged = 0;
  std::uint64_t written = 0;
};
[[nodiscard]] std::optional<SendProgress> send_progress(int socket);

}  // namespace hearth
