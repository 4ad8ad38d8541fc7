#pragma once

#include "messages/base/ids.hpp"
#include "nodes/common/health/health_monitor.hpp"
#include "nodes/common/support/program/stop_signals.hpp"

#include <condition_variable>
#include <filesystem>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

namespace hearth::storage {
class RocksEventLog;
}

namespace hearth::backup {

/// DailyBackup backs a running home up whenever its newest backup is a day old by the wall clock,
/// and soon after a revocation, on a thread of its own. It is the health check "backup".
class DailyBackup final : public cli::HealthSource {
 public:
  /// `chosen` is the setting `home.backup_folder`. `home` hears of a damaged log, and outlives
  /// this. `log` lives until `stop` has returned.
  DailyBackup(std::filesystem::path data, std::filesystem::path chosen, const NodeId& id,
              StopSource& home, const storage::RocksEventLog& log);

  /// Gives up a backup that is being made, and ends the thread.
  void stop() { thread_ = {}; }

  /// The first backup waits for this call, but for at most ten minutes. Any thread.
  void on_scan_finished();

  /// Makes a backup soon, so that the newest one has the revocation. Any thread.
  void on_revocation();

  /// Makes a backup soon, even if nothing has changed. Any thread, as are the next three.
  void back_up_now();
  /// Whether a backup is being made, or has been asked for.
  [[nodiscard]] bool is_running() const;
  /// Replaces the backup folder, and backs up there. It blocks. Errors: `choose_backup_folder`'s.
  [[nodiscard]] Result<void> choose_folder(const std::filesystem::path& folder);
  /// The constructor's `chosen` for as long as it could not be used and has not been replaced.
  [[nodiscard]] std::filesystem::path pending_folder() const;

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& metrics) const override;

 private:
  void run(const std::stop_token& stop);
  /// Returns false if the thread is to end.
  bool pause(Millis time, const std::stop_token& stop);
  [[nodiscard]] Result<void> use_pending_folder();
  /// Marks a backup as running, and returns the prefix of its name. Nothing: none is due.
  [[nodiscard]] std::optional<std::string> begin_if_due();
  [[nodiscard]] Result<void> back_up(const std::string& prefix, const std::stop_token& stop);
  void note_outcome(const Result<void>& outcome, WallTime saved_at);

  const std::filesystem::path data_;
  const NodeId id_;
  StopSource& home_;
  const storage::RocksEventLog& log_;

  mutable std::mutex mutex_;
  std::condition_variable_any changed_;
  std::filesystem::path chosen_;
  bool has_scanned_ = false;
  bool is_asked_ = false;
  bool has_revoked_ = false;  ///< Since the thread last looked at `revocation_due_`.
  /// When the backup is due that follows a revocation.
  Instant revocation_due_ = Instant::max();
  WallTime saved_at_{};  ///< When a backup last had all that the home had. Only the thread sets it.
  Instant overdue_at_ = Instant::max();  ///< Of the backup that is being made.
  std::string problem_;
  std::jthread thread_;  ///< Last, so that it ends first.
};

}  // namespace hearth::backup
