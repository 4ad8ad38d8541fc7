#pragma once
// Where the admin ports of `hearth serve` listen. They have no password, so the flags are not
// remembered: a server leaves the loopback only while its operator says so.

#include "nodes/launch/serve.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::cli {

/// Call it before the first start changes anything. Errors: `value_invalid`, and those of
/// `listen_on`, with a remedy.
[[nodiscard]] Result<void> check_admin_flags(const ServeFlags& flags);

/// The flags with which one role has its admin port at `port`.
[[nodiscard]] std::vector<std::string> admin_arguments(const ServeFlags& flags, std::uint16_t port);

}  // namespace hearth::cli
