#pragma once
// What goes over the socket between the home and its probe workers.

#include <cstdint>

namespace hearth::home {

/// The parameters of the tasks that convert.
struct ProbeParameters {
  std::uint32_t width_max = 0;  ///< Pixels of a JPEG. Zero means the limit, 4096.
  std::uint32_t height_max = 0;
  std::uint32_t stream = 0;          ///< `Subtitle::stream` of a film. A subtitle file ignores it.
  std::uint32_t frame_rate_mhz = 0;  ///< Of the film of a subtitle file. Zero: unknown.
};

/// Comes with the descriptor of the file.
struct ProbeRequest {
  std::uint8_t task;             ///< A `ProbeTask`.
  std::uint8_t extension_bytes;  ///< At most 14.
  char extension[14];
  ProbeParameters parameters;
};

/// Sent in place of an answer's length by a child that retires between two tasks. Its exit status
/// cannot say so, because a program that embeds the home may reap children itself.
inline constexpr std::uint32_t probe_farewell = 0xFFFF'FFFF;

/// Waits for one task and answers it. False when the home closed the socket.
bool serve_probe_task(int socket);

}  // namespace hearth::home
