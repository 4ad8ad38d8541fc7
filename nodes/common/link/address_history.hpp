#pragma once

#include "nodes/common/support/network/address.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace hearth {

/// Records that `address` accepted a connection. The record is shared by the whole process, so that
/// data connections start where the control connection succeeded. Thread-safe.
void remember_reachable(const SocketAddress& address);

/// How much speaks for trying `address` first; 0 if nothing does. An address that accepted on the
/// same port outranks one that accepted on another, and a later success outranks an earlier one.
[[nodiscard]] std::size_t reachability_rank(const SocketAddress& address);

/// Records what a lookup of `name` found; a failed one changes nothing. Thread-safe.
void remember_lookup(const std::string& name, const std::vector<SocketAddress>& addresses);

/// The addresses that the name of `endpoint` had at its last successful lookup, with its port.
[[nodiscard]] std::vector<SocketAddress> last_addresses(const seal::Endpoint& endpoint);

}  // namespace hearth
