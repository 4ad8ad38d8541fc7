#pragma once
// The interfaces of VPNs such as Tailscale and WireGuard. Their address is often a /32, so only
// the routing table knows who is behind them.

#include "messages/base/address_range.hpp"

#include <string>
#include <vector>

namespace hearth::lan {

/// ServedAddress is one address of a network interface that is up.
struct ServedAddress {
  std::string name = {};  ///< Of the interface.
  std::string address = {};
  AddressRange subnet = {};
  bool is_vpn = false;

  [[nodiscard]] bool is_ipv6() const { return address.find(':') != std::string::npos; }
  friend bool operator==(const ServedAddress&, const ServedAddress&) = default;
};

/// Whether Tailscale or WireGuard would give an interface this name.
[[nodiscard]] bool is_vpn_name(const std::string& name);

/// Returns the addresses that `choice` stands for now, which is as `dlna::lan_interfaces` takes
/// it. A VPN also has its IPv6 addresses, after the others. "auto" stands for no VPN.
[[nodiscard]] std::vector<ServedAddress> addresses_of(const std::string& choice);

/// Returns the names of the VPNs that are up, for the owner to choose from.
[[nodiscard]] std::vector<std::string> available_vpns();

/// Whether `peer` is in the subnet of `vpn`, or is a private address that is routed through it.
[[nodiscard]] bool is_behind(const ServedAddress& vpn, const std::string& peer);

}  // namespace hearth::lan
