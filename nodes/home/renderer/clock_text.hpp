#pragma once

#include "messages/base/types.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace hearth::renderer {

/// Reads "90", "1:30" or "0:01:30.250", up to 1,000 hours. UPnP's fraction "F0/F1" is dropped.
[[nodiscard]] std::optional<Millis> parse_clock(std::string_view text);

/// "0:01:30". Many renderers refuse a fraction.
[[nodiscard]] std::string clock_text(Millis time);

}  // namespace hearth::renderer
