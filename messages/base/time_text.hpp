#pragma once

#include "messages/base/types.hpp"

#include <array>
#include <chrono>
#include <ctime>
#include <string>

namespace hearth {

/// "2026-11-28T07:08:57Z", RFC 3339.
[[nodiscard]] inline std::string time_text(WallTime time) {
  const std::time_t seconds =
      std::chrono::floor<std::chrono::seconds>(time.time_since_epoch()).count();
  std::tm utc{};
  std::array<char, 32> text{};
  ::gmtime_r(&seconds, &utc);
  return {text.data(), std::strftime(text.data(), text.size(), "%FT%TZ", &utc)};
}

}  // namespace hearth
