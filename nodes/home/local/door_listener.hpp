#pragma once

#include "actors/home/door_machine.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <cstdint>
#include <functional>
#include <memory>

namespace hearth::home {

/// DoorListener runs a `DoorMachine` on the home's direct port, and broadcasts its beacons. Its one
/// thread starts with `listen`. Call the other functions from any thread, in the order of the home
/// machine's commands.
class DoorListener final {
 public:
  /// Hands an input to the home machine. It must neither block nor call the listener.
  using Post = std::function<void(OpenDirect)>;
  /// Hands the link a connection that begins a session, with the bytes that were read from it. The
  /// same rules apply.
  using Adopt = std::function<void(UniqueFd socket, Bytes first)>;

  DoorListener(Post post, Adopt adopt);
  DoorListener(const DoorListener&) = delete;
  DoorListener& operator=(const DoorListener&) = delete;
  /// Closes the port and the connections that were not taken.
  ~DoorListener();

  /// Listens on all addresses, and returns the port; 0 takes a free one. Call it again only after
  /// an error. Errors: those of `listen_on`.
  [[nodiscard]] Result<std::uint16_t> listen(std::uint16_t port);

  void set(SetDoor door);
  void refuse(const RefuseDirect& order);
  /// Tells the client that its stream follows, and returns the non-blocking socket. Returns none if
  /// the connection is gone.
  [[nodiscard]] UniqueFd take(DoorId id);

  [[nodiscard]] DoorCounts counts() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace hearth::home
