#include "nodes/launch/server_admin.hpp"

#include "nodes/common/link/socket.hpp"
#include "nodes/common/support/network/address.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <fmt/format.h>

namespace hearth::cli {
namespace {

/// People write an IPv6 address with or without brackets.
std::string admin_address_of(const ServeFlags& flags) {
  const auto& typed = flags.admin;
  return typed.starts_with('[') && typed.ends_with(']') ? typed.substr(1, typed.size() - 2) : typed;
}

}  // namespace

Result<void> check_admin_flags(const ServeFlags& flags) {
  const auto address = admin_address_of(flags);
  if (!numeric_address({address, 0}) || is_wildcard(address)) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("--admin cannot be '{}': give one IP address of this machine in a "
                             "private network, without a port. The admin ports have no password",
                             flags.admin)};
  }
  // It is no usage error, so the unit tries again while a VPN is still starting.
  if (const auto listener = listen_on(address, 0); !listener) {
    return Error{ErrorCode::not_found,
                 fmt::format("this machine does not have the address {} of --admin ({}): start the "
                             "private network, or correct the flag",
                             address, listener.error().detail)};
  }
  return {};
}

std::vector<std::string> admin_arguments(const ServeFlags& flags, std::uint16_t port) {
  std::vector<std::string> words{"--admin", to_text(seal::Endpoint{admin_address_of(flags), port})};
  for (const auto& host : flags.admin_hosts) {
    words.insert(words.end(), {"--admin-host", host});
  }
  return words;
}

}  // namespace hearth::cli
