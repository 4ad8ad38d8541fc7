#pragma once

#include "nodes/common/health/health_monitor.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <atomic>
#include <filesystem>
#include <functional>

namespace hearth::backup {

/// Whether the disk of `folder` has too little room for a home to accept changes.
[[nodiscard]] bool is_disk_full(const std::filesystem::path& folder);

/// What that means for the owner, as "cause: remedy".
inline constexpr const char* disk_full_problem =
    "the disk of the data folder is full, so the home plays but refuses changes: make room, and it "
    "goes on by itself";

/// DiskGuard tells a home to refuse changes while the disk of its log is nearly full, so that no
/// commit fails. It is the health check "disk". Asking for the free space wakes no local disk.
class DiskGuard final : public cli::HealthSource {
 public:
  /// Both are called by the constructor or by `poll`.
  struct Ports {
    std::function<void(bool is_full)> set_full;
    /// Called instead of `set_full(false)`, and repeatedly, if the log is open only for reading.
    std::function<void()> has_room;
  };

  DiskGuard(const std::filesystem::path& log, bool is_log_read_only, Ports ports);

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& /*metrics*/) const override {}
  void poll(Instant now) override;

 private:
  UniqueFd folder_;
  bool is_log_read_only_;
  Ports ports_;
  std::atomic<bool> is_full_;
};

}  // namespace hearth::backup
