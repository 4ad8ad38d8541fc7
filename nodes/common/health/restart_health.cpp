#include "nodes/common/health/restart_health.hpp"

#include "actors/health/trends.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <chrono>
#include <string>

namespace hearth::cli {

RestartHealth::RestartHealth(const std::filesystem::path& data) : file_(data / "starts") {
  constexpr std::size_t file_bytes_max = 1024;
  const auto stored = read_text_file(file_, file_bytes_max);
  for (const auto& line : split_at_any(stored ? stored.value() : std::string(), "\r\n")) {
    if (const auto start = read_time(line)) {
      starts_.push_back(*start);
    }
  }
  starts_.push_back(wall_now());
  while (starts_.size() > health::starts_judged) {
    starts_.erase(starts_.begin());
  }
  std::string text;
  for (const auto start : starts_) {
    text += time_text(start) + "\n";
  }
  static_cast<void>(write_file(file_, text, 0600));
}

void RestartHealth::note_clean_stop() const {
  std::error_code ignored;
  std::filesystem::remove(file_, ignored);
}

HealthChecks RestartHealth::checks() const {
  const auto now = wall_now();
  std::vector<Millis> ages;
  ages.reserve(starts_.size());
  for (const auto start : starts_) {
    ages.push_back(std::chrono::duration_cast<Millis>(now - start));
  }
  return {health::restart_check(ages)};
}

}  // namespace hearth::cli
