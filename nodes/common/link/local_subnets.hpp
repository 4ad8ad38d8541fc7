#pragma once

#include "messages/base/address_range.hpp"

#include <vector>

namespace hearth {

/// The addresses of this machine's connected interfaces in the kernel's order, without loopback and
/// link-local ones. It is empty if the kernel does not tell.
[[nodiscard]] std::vector<AddressRange> local_addresses();
/// The networks of those addresses.
[[nodiscard]] std::vector<AddressRange> local_subnets();

}  // namespace hearth
