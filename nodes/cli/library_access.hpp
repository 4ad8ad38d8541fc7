#pragma once

#include "nodes/common/account/own_device.hpp"
#include "nodes/common/client/connection.hpp"
#include "nodes/home/roles/device_gateway.hpp"

#include <memory>

namespace hearth::cli {

/// A command's way to the libraries. `connection` works for as long as this object lives.
struct LibraryAccess {
  Connection connection;
  std::unique_ptr<DeviceGateway> own_gateway;  ///< Null if the gateway is another process.
};

/// Uses the home or device in `options.data`, or the device in `places.data`, if one is given.
/// Otherwise it uses the gateway that
/// `find_connection` finds, and if none is named or running, the user's own device. The device
/// sees all homes of the account, so a joined home is used only if the device is missing or
/// offline, or with `options.needs_running`. Errors: those of `find_connection` and
/// `DeviceGateway::start`.
[[nodiscard]] Result<LibraryAccess> open_library(const ConnectionOptions& options,
                                                 account::Places places,
                                                 const Environment& environment);

}  // namespace hearth::cli
