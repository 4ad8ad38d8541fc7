#include "nodes/home/backup/daily_backup.hpp"

#include "nodes/common/support/config/repeated_flag.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/backup/backup_folder.hpp"
#include "nodes/home/backup/create_backup.hpp"
#include "nodes/home/backup/disk_guard.hpp"
#include "nodes/home/backup/revocation_file.hpp"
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
/// An owner often revokes several things in a row, and one backup is enough for them all.
constexpr Millis revocation_delay = std::chrono::seconds(30);

/// The newest daily or manual backup of `home` in `folder`. Its path is empty if there is none.
ListedBackup newest_backup_in(const fs::path& folder, const NodeId& home) {
  for (auto& listed : list_backups({folder})) {
    if (listed.header && listed.header->home == home && !listed.follows_revocation()) {
      return std::move(listed);
    }
  }
  return {{}, BackupHeader{}};
}

/// Whether the home in `data` has revoked something since its newest backup of any kind.
bool has_unsaved_revocation(const fs::path& data) {
  const auto listed = list_backups({backup_folder(data)});
  const auto newest = listed.empty() ? std::nullopt : listed.front().header;
  const auto revoked = read_revocations(data).value_or(RevocationFile{});
  const auto is_unsaved = [&newest](const auto& each) {
    return !home::is_history_entry(each.first) &&
           WallTime(Millis(each.second.at_ms)) > newest->made_at;
  };
  return newest && (std::ranges::any_of(revoked.entries, is_unsaved) ||
                    std::ranges::any_of(revoked.choices, is_unsaved));
}

std::string backup_problem(const Error& error) {
  auto cause = error.detail;
  std::ranges::replace(cause, ':', ',');  // A problem reads "cause: remedy".
  const auto* remedy =
      error.code == ErrorCode::not_found ? "connect its disk, make that folder again, or choose "
                                           "another one with home.backup_folder"
      : error.code == ErrorCode::message_malformed
          ? "check the disk, then stop the home and run `hearth doctor`"
          : "see that the backup folder has room and may be written, or choose another one with "
            "home.backup_folder";
  return fmt::format("the daily backup has failed ({}): {}", cause, remedy);
}

}  // namespace

DailyBackup::DailyBackup(fs::path data, fs::path chosen, const NodeId& id, StopSource& home,
                         const storage::RocksEventLog& log)
    : data_(std::move(data)),
      id_(id),
      home_(home),
      log_(log),
      chosen_(std::move(chosen)),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

void DailyBackup::on_scan_finished() {
  const std::lock_guard lock(mutex_);
  has_scanned_ = true;
  changed_.notify_all();
}

void DailyBackup::on_revocation() {
  const std::lock_guard lock(mutex_);
  has_revoked_ = true;
  revocation_due_ = std::min(revocation_due_, steady_now() + revocation_delay);
  changed_.notify_all();
}

void DailyBackup::back_up_now() {
  const std::lock_guard lock(mutex_);
  is_asked_ = true;
  changed_.notify_all();
}

bool DailyBackup::is_running() const {
  const std::lock_guard lock(mutex_);
  return is_asked_ || overdue_at_ != Instant::max();
}

Result<void> DailyBackup::choose_folder(const fs::path& folder) {
  auto done = choose_backup_folder(data_, folder, id_);
  // The owner may have put a new disk in the place of the old one.
  done = done && is_there(folder) ? make_folder(backup_folder(data_)) : done;
  if (done) {
    override_flag(data_ / backup_folder_file);
    const std::lock_guard lock(mutex_);
    chosen_.clear();
    is_asked_ = true;
    changed_.notify_all();
  }
  return done;
}

fs::path DailyBackup::pending_folder() const {
  const std::lock_guard lock(mutex_);
  return chosen_;
}

Result<void> DailyBackup::use_pending_folder() {
  auto done = choose_backup_folder(data_, pending_folder(), id_);
  if (done) {
    const std::lock_guard lock(mutex_);
    chosen_.clear();
  }
  return done;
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
  const auto chosen = use_pending_folder();
  note_outcome(chosen,
               chosen ? newest_backup_in(backup_folder(data_), id_).header->made_at : WallTime{});
  if (has_unsaved_revocation(data_)) {
    on_revocation();
  }
  {
    std::unique_lock lock(mutex_);
    changed_.wait_for(lock, stop, scan_patience,
                      [this] { return has_scanned_ || is_asked_ || has_revoked_; });
  }
  auto retry_pause = clock_check_period;
  for (Millis rest{0}; pause(rest, stop);) {
    rest = clock_check_period;
    const auto prefix = begin_if_due();
    if (!prefix) {
      continue;
    }
    const auto began = wall_now();
    const auto outcome = back_up(*prefix, stop);
    const auto code = outcome ? ErrorCode::none : outcome.error().code;
    if (code == ErrorCode::log_corrupt || code == ErrorCode::log_lost) {
      home_.fail(outcome.error());
    }
    const bool is_revocation = *prefix == revocation_prefix;
    note_outcome(outcome, outcome && !is_revocation ? began : saved_at_);
    if (!outcome && is_revocation) {
      const std::lock_guard lock(mutex_);
      revocation_due_ = std::min(revocation_due_, steady_now() + retry_pause);
    }
    rest = outcome ? rest : retry_pause;
    retry_pause = outcome ? clock_check_period : std::min(2 * retry_pause, retry_pause_max);
  }
}

bool DailyBackup::pause(Millis time, const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  changed_.wait_until(lock, stop, std::min<Instant>(steady_now() + time, revocation_due_),
                      [this] { return is_asked_ || has_revoked_; });
  has_revoked_ = false;
  return !stop.stop_requested();
}

std::optional<std::string> DailyBackup::begin_if_due() {
  // The backup of an empty home would only stand beside the one that its owner wants to restore.
  const bool is_daily_due =
      std::chrono::abs(wall_now() - saved_at_) >= backup_period && !awaits_folders(data_);
  const std::lock_guard lock(mutex_);
  std::string prefix;
  if (std::exchange(is_asked_, false)) {
    prefix = manual_prefix;
  } else if (steady_now() >= revocation_due_) {
    prefix = revocation_prefix;
    revocation_due_ = Instant::max();
  } else if (!is_daily_due && (problem_.empty() || revocation_due_ != Instant::max())) {
    return std::nullopt;  // After a failure, a backup is due until one succeeds.
  }
  overdue_at_ = steady_now() + std::chrono::hours(1);
  return prefix;
}

Result<void> DailyBackup::back_up(const std::string& prefix, const std::stop_token& stop) {
  auto ready = use_pending_folder();
  const auto folder = backup_folder(data_);
  ready = ready && folder == data_ / "backups" ? make_folder(folder) : ready;
  if (!ready || !is_there(folder)) {
    return ready ? Error{ErrorCode::not_found, "the folder " + folder.string() + " is missing"}
                 : ready;
  }
  if (prefix.empty() &&
      is_up_to_date(newest_backup_in(folder, id_).path, data_, log_.last_batch(), stop)) {
    logs::info("backup.unchanged", "the newest backup is intact and has all that the home has");
    return {};
  }
  if (folder == data_ / "backups" && is_disk_full(folder)) {  // The rest is the log's reserve.
    return Error{ErrorCode::disk_full, "the disk is full"};
  }
  const auto now = wall_now();
  const auto file = folder / fmt::format("{}{}{}", prefix, time_for_name(now), backup_suffix);
  HEARTH_TRY(create_backup(data_, file, now, stop, &log_));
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
