#pragma once

#include "actors/home/home_ports.hpp"
#include "nodes/home/local/door_listener.hpp"
#include "nodes/home/reach/address_watcher.hpp"
#include "nodes/home/roles/direct_options.hpp"

#include <functional>
#include <optional>

namespace hearth {
class Metrics;
}

namespace hearth::cli {

class NodeProcess;

/// DirectPort is where a home's devices connect without a relay (docs/laptop.md): the listener, and
/// the addresses at which it can be reached.
class DirectPort final {
 public:
  /// Hands an input to the home machine, from any thread. It must not block.
  using Post = std::function<void(home::HomeExternal)>;

  /// `process` must outlive it.
  DirectPort(NodeProcess& process, Post post);

  /// Call it at most once. After an error, whose detail is a warning for the owner, the home still
  /// serves through relays.
  [[nodiscard]] Result<void> open(const DirectOptions& options);
  /// Stops watching the addresses, and releases what the router has granted.
  void withdraw() { addresses_.reset(); }

  [[nodiscard]] home::DoorListener& door() { return door_; }
  /// Sets the `hearth_direct_*` metrics. From any thread.
  void show(Metrics& metrics) const;

 private:
  Post post_;
  home::DoorListener door_;
  std::optional<reach::AddressWatcher> addresses_;
};

}  // namespace hearth::cli
