#include "nodes/common/account/device_name.hpp"

#include "messages/base/names.hpp"
#include "nodes/common/account/device_text.hpp"
#include "nodes/common/account/own_device.hpp"

#include <fmt/format.h>

namespace hearth::cli::account {

std::string joining_device_name(const std::string& given, directory::DeviceKind kind,
                                const NodeId& id) {
  return given.empty() ? fmt::format("{}-{}-{:.4}", host_name(), name_of(kind), hearth::to_text(id))
                       : trimmed_name(given);
}

std::string first_device_name(const std::string& given) {
  return given.empty() ? host_name() + "-manager" : trimmed_name(given);
}

}  // namespace hearth::cli::account
