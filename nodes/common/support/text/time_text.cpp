#include "nodes/common/support/text/time_text.hpp"

#include <chrono>
#include <ctime>

namespace hearth {

WallTime wall_now() {
  return std::chrono::time_point_cast<Millis>(std::chrono::system_clock::now());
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
