#pragma once

#include "messages/base/result.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::dlna {

/// One IPv4 address of a network interface that is up.
struct LanInterface {
  std::string name = {};
  std::string address = {};
  unsigned prefix = 0;  ///< The length of the subnet mask, in bits.
  unsigned index = 0;

  /// Whether `peer` is an IPv4 address in the same subnet.
  [[nodiscard]] bool contains(const std::string& peer) const;
  friend bool operator==(const LanInterface&, const LanInterface&) = default;
};

/// The addresses that `choice` stands for now. `choice` is the name of an interface, one of its
/// addresses, or "auto": every private address of a multicast interface, except loopback and
/// point-to-point tunnels.
[[nodiscard]] std::vector<LanInterface> lan_interfaces(std::string_view choice);

struct DefaultRoute {
  std::string interface;
  std::string router;
};

/// By rising metric.
[[nodiscard]] std::vector<DefaultRoute> default_routes();

/// Such as "192.168.1.0/24".
[[nodiscard]] std::string subnet_of(const LanInterface& lan);

/// The MAC address in the kernel's neighbour table. Empty if there is none.
[[nodiscard]] std::string mac_of(const std::string& interface, const std::string& address);

/// How often the interface's link has gone up or down. Zero if the kernel does not tell.
[[nodiscard]] std::uint32_t link_changes_of(const LanInterface& lan);

/// Whether the interface leads only to this computer's containers or virtual machines.
[[nodiscard]] bool is_inner_bridge(const std::string& name);

/// Ranks an interface for an address that is shown to a person. The lowest one has the best default
/// route, and the highest are the bridges of containers and virtual machines.
[[nodiscard]] std::size_t remoteness_of(const LanInterface& lan);

/// Accepts "auto" and any interface that exists, even one that is down.
/// Errors: `not_found`, with the names that exist.
[[nodiscard]] Result<void> check_interface(std::string_view choice);

}  // namespace hearth::dlna
