#pragma once
// Reads what `VisitPolicy` needs to know from the kernel.

#include "actors/visit/visit_policy.hpp"
#include "nodes/home/dlna/lan_interface.hpp"

#include <string>

namespace hearth::visit {

[[nodiscard]] Moment current_moment();

/// The one LAN that `choice` means. Among several, "auto" takes the one with the default route.
/// Errors: `not_found`; `unreachable` without an address; `value_invalid` if it is ambiguous.
[[nodiscard]] Result<dlna::LanInterface> choose_lan(const std::string& choice);

/// The network that the interface of `lan` is in now.
[[nodiscard]] Network current_network(const dlna::LanInterface& lan);

[[nodiscard]] bool is_ipv4(const std::string& text);

}  // namespace hearth::visit
