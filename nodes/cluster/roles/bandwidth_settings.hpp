#pragma once
// The keys that limit and share a super-peer's bandwidth.

#include "actors/relay/share_limits.hpp"
#include "nodes/common/support/config.hpp"

namespace hearth::cli {

void add_bandwidth_settings(Schema& schema);

/// Errors: `value_invalid`.
[[nodiscard]] Result<relay::ShareLimits> share_limits(const Settings& settings);

}  // namespace hearth::cli
