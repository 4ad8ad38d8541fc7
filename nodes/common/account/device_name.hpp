#pragma once

#include "messages/base/ids.hpp"
#include "messages/directory/chain_event.hpp"

#include <string>

namespace hearth::cli::account {

/// The name of a device that joins an account: `given` trimmed, or if none is given, one like
/// "laptop-player-3f2a". The kind and the id tell the devices of one host apart.
[[nodiscard]] std::string joining_device_name(const std::string& given, directory::DeviceKind kind,
                                              const NodeId& id);

/// The name of the device that creates an account: `given` trimmed, or one like "laptop-manager".
/// The bare host name is left to the home.
[[nodiscard]] std::string first_device_name(const std::string& given);

}  // namespace hearth::cli::account
