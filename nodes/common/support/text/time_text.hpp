#pragma once

#include "messages/base/time_text.hpp"
#include "messages/base/types.hpp"

#include <optional>
#include <string>

namespace hearth {

/// The operating system's time of day.
[[nodiscard]] WallTime wall_now();
[[nodiscard]] inline Instant steady_now() {
  return std::chrono::steady_clock::now();
}

/// What `time_text` gives. Nothing: it is written otherwise, or is no time.
[[nodiscard]] std::optional<WallTime> read_time(const std::string& text);

}  // namespace hearth
