#pragma once

#include "messages/base/address_range.hpp"
#include "messages/home/path_messages.hpp"
#include "nodes/home/reach/leases.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::reach {

struct ReachOptions {
  std::uint16_t port = 0;  ///< On which the home listens.
  bool allows_internet = false;
};

/// The addresses of this machine that others can dial, each list in the kernel's order.
struct OwnAddresses {
  std::vector<std::string> private_ipv4;
  std::vector<std::string> private_ipv6;
  std::vector<std::string> public_ipv4;
  std::vector<std::string> public_ipv6;
  friend bool operator==(const OwnAddresses&, const OwnAddresses&) = default;
};

[[nodiscard]] OwnAddresses classify_addresses(const std::vector<AddressRange>& addresses);

/// What the home tells its clients. No public address is in it unless the owner allows that, and
/// many addresses of one kind do not crowd out another kind.
[[nodiscard]] home::AddressesShown list_addresses(const ReachOptions& options,
                                                  const OwnAddresses& own,
                                                  const LeaseState& mapping,
                                                  const LeaseState& pinhole);

}  // namespace hearth::reach
