#pragma once
// The keys that limit a super-peer's homes and bandwidth.

#include "actors/relay/share_limits.hpp"
#include "nodes/common/support/config/config.hpp"

namespace hearth::cli {

void add_bandwidth_settings(Schema& schema);

/// Errors: `value_invalid`.
[[nodiscard]] Result<relay::ShareLimits> share_limits(const Settings& settings);
/// Returns 0 for `auto`. Errors: `value_invalid`.
[[nodiscard]] Result<std::size_t> max_homes(const Settings& settings);

}  // namespace hearth::cli
