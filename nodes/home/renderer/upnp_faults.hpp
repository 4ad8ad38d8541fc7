#pragma once

#include "nodes/home/renderer/control_point.hpp"

#include <optional>
#include <string_view>

namespace hearth::renderer {

struct FaultMeaning {
  std::string_view text;
  /// `overloaded` if the renderer is busy, and `outcome_unknown` if it gives no reason.
  ErrorCode code = ErrorCode::not_convertible;
};

/// What the specifications say of a UPnP error. Many renderers send only its number.
[[nodiscard]] std::optional<FaultMeaning> meaning_of_fault(Service service, int number);

}  // namespace hearth::renderer
