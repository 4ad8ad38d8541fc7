#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>

namespace hearth::cli {

/// ServerRoom is how many peers a directory or super-peer takes on its machine.
struct ServerRoom {
  /// One thread serves all sessions, and more than these would fill it.
  static constexpr std::size_t sessions_max = 200'000;
  /// What the link must leave to the log, the admin port and the streams.
  static constexpr std::size_t other_descriptors_min = 512;

  std::size_t homes = 0;  ///< Of a super-peer. Fewer than `sessions`, so that clients get in.
  std::size_t sessions = 0;
  std::size_t strangers = 0;  ///< Connections in their handshake.
  std::size_t link_descriptors = 0;
};

/// Gives the link half of the descriptors, and its sessions a third of the memory. They also get
/// half of the `tracked` connections, which they share with streams and the machine's other roles.
[[nodiscard]] ServerRoom room_within(std::size_t descriptors, std::uint64_t memory_bytes,
                                     std::size_t tracked = SIZE_MAX);
/// The same for this process on this machine.
[[nodiscard]] ServerRoom room_here();
/// The room for exactly so many homes. It may exceed the descriptors that there are.
[[nodiscard]] ServerRoom room_for_homes(std::size_t homes, std::size_t descriptors);

/// How many browsers an edge takes. Each has two sockets, and their buffers.
[[nodiscard]] std::size_t browsers_within(std::size_t descriptors, std::uint64_t memory_bytes,
                                          std::size_t tracked);

/// The machine's memory, or the lowest limit of the control groups that this process is in.
/// `root` stands for "/".
[[nodiscard]] std::uint64_t memory_limit(const std::filesystem::path& root = "/");

}  // namespace hearth::cli
