#pragma once
// What the owner of a home or gateway allows of direct paths (docs/laptop.md).

#include "messages/base/result.hpp"
#include "nodes/common/support/config/config.hpp"

#include <cstdint>
#include <string_view>

namespace hearth::cli {

/// From where devices may connect to a home without a relay.
enum class DirectScope : std::uint8_t { off, lan, internet };

struct DirectOptions {
  DirectScope scope = DirectScope::off;
  std::uint16_t port = 0;  ///< A free one is used if this is 0 or taken.
};

/// Error: `value_invalid`, whose detail lists the values.
[[nodiscard]] Result<DirectScope> parse_direct_scope(std::string_view text);

/// Adds `home.direct` and `home.direct_port`.
void add_home_direct_settings(Schema& schema);
[[nodiscard]] Result<DirectOptions> home_direct_options(const Settings& settings);

/// Adds `gateway.direct`.
void add_gateway_direct_setting(Schema& schema);
[[nodiscard]] Result<bool> is_gateway_direct(const Settings& settings);

}  // namespace hearth::cli
