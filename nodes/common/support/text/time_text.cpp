#include "nodes/common/support/text/time_text.hpp"

#include <chrono>
#include <ctime>
#include <fmt/chrono.h>

namespace hearth {

WallTime wall_now() {
  return std::chrono::time_point_cast<Millis>(std::chrono::system_clock::now());
}

std::string time_text(WallTime time) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
  return fmt::format("{:%Y-%m-%dT%H:%M:%SZ}",
                     fmt::gmtime(static_cast<std::time_t>(seconds.count())));
}

std::optional<WallTime> read_time(const std::string& text) {
  std::tm utc{};
  if (::strptime(text.c_str(), "%Y-%m-%dT%H:%M:%SZ", &utc) == nullptr) {
    return std::nullopt;
  }
  const WallTime time{std::chrono::seconds(::timegm(&utc))};
  return time_text(time) == text ? std::optional(time) : std::nullopt;
}

}  // namespace hearth
