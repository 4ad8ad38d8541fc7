#pragma once

#include "actors/runtime/clock.hpp"
#include "nodes/common/support/text/time_text.hpp"

namespace hearth::cli {

/// The operating system's time of day.
struct SystemClock final : WallClock {
  [[nodiscard]] WallTime now() const override { return wall_now(); }
};

}  // namespace hearth::cli
