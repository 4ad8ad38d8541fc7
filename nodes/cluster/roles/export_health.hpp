#pragma once

#include "nodes/cluster/admin/last_export.hpp"
#include "nodes/common/health/health_monitor.hpp"

#include <filesystem>
#include <mutex>
#include <optional>

namespace hearth::cli {

/// ExportHealth reports how the exports of the directory in `data` went. They run in another
/// process, so it follows the file that they leave.
class ExportHealth final : public HealthSource {
 public:
  static constexpr Millis read_period{5000};

  explicit ExportHealth(std::filesystem::path data);

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& metrics) const override;
  void poll(Instant now) override;

 private:
  std::filesystem::path data_;
  Instant read_due_{};
  mutable std::mutex mutex_;
  std::optional<exports::LastExport> last_;  ///< Under `mutex_`.
};

}  // namespace hearth::cli
