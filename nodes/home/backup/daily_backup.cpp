#include "nodes/home/backup/daily_backup.hpp"

#include "nodes/common/support/files.hpp"
#include "nodes/common/support/logging.hpp"
#include "nodes/common/support/time_text.hpp"
#include "nodes/home/backup/backup_folder.hpp"
#include "nodes/home/backup/create_backup.hpp"
#include "nodes/home/backup/disk_guard.hpp"
#include "storage/rocks_event_log.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <utility>

namespace hearth::backup {
namespace {

namespace fs = std::filesystem;

constexpr Millis backup_period = std::chrono::hours(24);
constexpr Millis scan_patience = std::chrono::minutes(10);
/// A timer does not count the time that a PC sleeps, so the wall clock is read this often.
constexpr Millis clock_check_period = std::chrono::minutes(1);
constexpr Millis retry_pause_max = std::chrono::hours(1);

/// The newest backup of `home` in `folder`. Its path is empty if there is none.
ListedBackup newest_backup_in(const fs::path& folder, const NodeId& home) {
  for (auto& listed : list_backups({folder})) {
    if (listed.header && listed.header->home == home) {
      return std::move(listed);
    }
  }
  return {{}, BackupHeader{}};
}

std::string backup_problem(const Error& error) {
  auto cause = error.detail;
  std::ranges::replace(cause, ':', ',');  // A problem reads "cause: remedy".
  const auto* remedy =
      error.code == ErrorCode::not_found
          ? "connect its disk, make that folder again, or choose another one with --backup-folder"
      : error.code == ErrorCode::message_malformed
          ? "check the disk, then stop the home and run `hearth doctor`"
          : "see that the backup folder has room and may be written, or choose another one with "
            "--backup-folder";
  return fmt::format("the daily backup has failed ({}): {}", cause, remedy);
}

}  // namespace

DailyBackup::DailyBackup(fs::path data, fs::path chosen, const NodeId& id, StopSource& home,
                         const storage::RocksEventLog& log)
    : data_(std::move(data)),
      chosen_(std::move(chosen)),
      id_(id),
      home_(home),
      log_(log),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

void DailyBackup::on_scan_finished() {
  const std::lock_guard lock(mutex_);
  has_scanned_ = true;
  changed_.notify_all();
}

HealthChecks DailyBackup::checks() const {
  const std::lock_guard lock(mutex_);
  HealthCheck check{"backup"};
  if (steady_now() > overdue_at_) {
    check.problems.emplace_back(
        "the daily backup has not ended within an hour: check the disk of the backup folder");
  } else if (!problem_.empty()) {
    check.problems.push_back(problem_);
  }
  return {check};
}

void DailyBackup::publish(Metrics& metrics) const {
  const std::lock_guard lock(mutex_);
  cli::publish_gauge(
      metrics, "hearth_backup_timestamp_seconds",
      "When a backup last had all that the home had; 0 if there is none.",
      std::chrono::duration_cast<std::chrono::seconds>(saved_at_.time_since_epoch()).count());
}

void DailyBackup::run(const std::stop_token& stop) {
  const auto chosen = choose_backup_folder(data_, chosen_, id_);
  note_outcome(chosen,
               chosen ? newest_backup_in(backup_folder(data_), id_).header->made_at : WallTime{});
  {
    std::unique_lock lock(mutex_);
    changed_.wait_for(lock, stop, scan_patience, [this] { return has_scanned_; });
  }
  auto retry_pause = clock_check_period;
  for (Millis rest{0}; pause(rest, stop);) {
    rest = clock_check_period;
    if (std::chrono::abs(wall_now() - saved_at_) < backup_period) {
      continue;
    }
    const auto began = wall_now();
    const auto outcome = back_up(stop);
    const auto code = outcome ? ErrorCode::none : outcome.error().code;
    if (code == ErrorCode::log_corrupt || code == ErrorCode::log_lost) {
      home_.fail(outcome.error());
    }
    note_outcome(outcome, outcome ? began : saved_at_);
    rest = outcome ? rest : retry_pause;
    retry_pause = outcome ? clock_check_period : std::min(2 * retry_pause, retry_pause_max);
  }
}

bool DailyBackup::pause(Millis time, const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  changed_.wait_for(lock, stop, time, [] { return false; });
  return !stop.stop_requested();
}

Result<void> DailyBackup::back_up(const std::stop_token& stop) {
  {
    const std::lock_guard lock(mutex_);
    overdue_at_ = steady_now() + std::chrono::hours(1);
  }
  auto ready = choose_backup_folder(data_, chosen_, id_);
  const auto folder = backup_folder(data_);
  ready = ready && folder == data_ / "backups" ? make_folder(folder) : ready;
  if (!ready || !is_there(folder)) {
    return ready ? Error{ErrorCode::not_found, "the folder " + folder.string() + " is missing"}
                 : ready;
  }
  if (is_up_to_date(newest_backup_in(folder, id_).path, data_, log_.last_batch(), stop)) {
    logs::info("backup.unchanged", "the newest backup is intact and has all that the home has");
    return {};
  }
  if (folder == data_ / "backups" && is_disk_full(folder)) {  // The rest is the log's reserve.
    return Error{ErrorCode::disk_full, "the disk is full"};
  }
  const auto now = wall_now();
  const auto file = folder / (time_for_name(now) + std::string(backup_suffix));
  if (const auto made = create_backup(data_, file, now, stop, &log_); !made) {
    return made.error();
  }
  prune_backups(file, id_);
  logs::info("backup.made", "the home is backed up", {{"name", file.filename().string()}});
  return {};
}

void DailyBackup::note_outcome(const Result<void>& outcome, WallTime saved_at) {
  const std::lock_guard lock(mutex_);
  saved_at_ = saved_at;
  overdue_at_ = Instant::max();
  problem_ = outcome ? "" : backup_problem(outcome.error());
}

}  // namespace hearth::backup
