#pragma once

#include "nodes/common/support/network/outside_port.hpp"

namespace hearth::cli {

/// `AskOutside`, by libcurl.
[[nodiscard]] Result<OutsideAnswer> ask_outside(const OutsideRequest& request);

}  // namespace hearth::cli
