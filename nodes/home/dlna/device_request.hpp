#pragma once

#include "nodes/common/http/exchange.hpp"
#include "nodes/home/dlna/device_profile.hpp"

#include <string>

namespace hearth::dlna {

/// A request from a device that was admitted.
struct DeviceRequest {
  http::ExchangePtr exchange;
  const DeviceProfile& profile;
  std::string base_url;  ///< "http://ADDRESS:PORT" of the interface that it came in on.
};

}  // namespace hearth::dlna
