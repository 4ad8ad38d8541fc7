#pragma once
// What homes and gateways share to let their user into the API.

#include "messages/seal/endpoint.hpp"
#include "messages/seal/identity.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace hearth::cli {

/// Media URLs outlive restarts, so their secret is derived from the node's keys.
[[nodiscard]] seal::SecretKey capability_secret(const seal::Identity& identity);

/// Whether only this machine reaches a page at `address` with the further names `aliases`.
[[nodiscard]] bool is_local_page(const seal::Endpoint& address,
                                 const std::vector<std::string>& aliases);

/// The link contains the token, so only a terminal gets it. Any other output may be a log.
void print_login_link(std::string_view role, const std::string& link, std::string_view more = {});

}  // namespace hearth::cli
