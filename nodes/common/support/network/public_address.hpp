#pragma once
// A server's public address as its own machine sees it. /etc/hosts may give the name another
// meaning there, and a router without NAT loopback does not lead back from the address.

#include "messages/seal/endpoint.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/network/address.hpp"

#include <string>
#include <vector>

namespace hearth {

/// The addresses that other machines find for `host`, as far as this one can tell. It blocks like
/// `look_up`. They include a loopback address only if `host` says so itself.
[[nodiscard]] std::vector<std::string> published_addresses(const std::string& host);

/// Tells all processes that share this machine's loopback interface, of any user, that the public
/// `endpoint` is served here at the same port. That holds until the result is closed.
[[nodiscard]] UniqueFd claim_endpoint(const seal::Endpoint& endpoint);
/// Any local user can make a claim, so it is a hint, and the peer must still prove itself.
[[nodiscard]] bool is_claimed(const seal::Endpoint& endpoint);

/// Stands for the public host of every edge in such a claim.
inline constexpr const char* any_edge = "*";

}  // namespace hearth
