#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/account/own_device.hpp"

#include <memory>
#include <string>

namespace hearth::cli {

/// A gateway inside a command's process that uses the keys of the user's device. It listens on a
/// free loopback port behind a random token, and holds the device's folder until it is destroyed.
class DeviceGateway final {
 public:
  /// Blocks until the directories have confirmed that the device is in an account.
  /// Errors: those of `account::open_device` and `account::own_account`.
  [[nodiscard]] static Result<std::unique_ptr<DeviceGateway>> start(const account::Places& places);
  DeviceGateway(const DeviceGateway&) = delete;
  DeviceGateway& operator=(const DeviceGateway&) = delete;
  ~DeviceGateway();

  [[nodiscard]] std::string url() const;
  [[nodiscard]] const std::string& token() const;

 private:
  struct State;
  explicit DeviceGateway(account::OwnDevice own);
  [[nodiscard]] Result<void> serve();

  std::unique_ptr<State> state_;
};

}  // namespace hearth::cli
