#pragma once

#include "nodes/common/health/health_monitor.hpp"

#include <filesystem>
#include <vector>

namespace hearth::cli {

/// RestartHealth is the health check `restarts` of a server. It notes each start in the file
/// `starts` of the data folder, and a clean stop removes that file, so that only crashes count.
/// A file that cannot be read or written only hides crashes, and never keeps a server from running.
class RestartHealth final : public HealthSource {
 public:
  /// Notes this start.
  explicit RestartHealth(const std::filesystem::path& data);

  void note_clean_stop() const;

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& /*metrics*/) const override {}

 private:
  std::filesystem::path file_;
  std::vector<WallTime> starts_;  ///< The last few. This one is the last.
};

}  // namespace hearth::cli
