#include "nodes/home/scan/drive_monitor.hpp"

#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/program/blocking_pool.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <fcntl.h>
#include <list>
#include <map>
#include <mutex>
#include <poll.h>
#include <sys/vfs.h>
#include <utility>
#include <vector>

namespace hearth::home {

namespace {

/// A sleeping disk, or a NAS that starts its disks in turn, needs up to about 15 s.
constexpr Millis drive_hung_after{20'000};
/// A drive is asked once a request has lasted so long, and no more often than this.
constexpr Millis drive_probe_period{1000};
/// For each media folder. Every probe of a hung drive costs a thread, and so do the next.
constexpr std::size_t monitored_drives_max = 256;
constexpr std::size_t probes_of_one_drive_max = 64;

/// Sets `has_answered` once the drive at `path` answers, unless nobody else holds that any more.
void probe_drive(const BlockingPool& pool, const std::string& path,
                 const std::shared_ptr<std::atomic<bool>>& has_answered) {
  auto probe = [path, has_answered](std::any& /*kept*/) {
    // A slow error is the timeout of a soft mount, and no sign of life.
    struct statfs system {};
    for (bool is_over = *has_answered; !is_over;) {
      const auto begun = std::chrono::steady_clock::now();
      is_over = ::statfs(path.c_str(), &system) == 0 || *has_answered ||
                has_answered.use_count() == 1 ||
                std::chrono::steady_clock::now() - begun < drive_probe_period;
    }
    *has_answered = true;
  };
  if (!pool.post(std::move(probe))) {
    *has_answered = true;  // The lack of threads says nothing about the drive.
  }
}

bool is_on_drive(const std::string& file, const std::string& drive) {
  return file.starts_with(drive) && (drive.ends_with('/') || file[drive.size()] == '/');
}

}  // namespace

struct DriveMonitor::State {
  struct Drive {
    std::shared_ptr<std::atomic<bool>> has_answered = std::make_shared<std::atomic<bool>>(true);
    Millis since_probe = drive_probe_period;
    std::uint64_t mount_changes = 0;  ///< As counted at the last probe.
    BlockingPool probes{probes_of_one_drive_max, Millis{0}};
  };
  struct Use {
    std::string file;
    std::function<void()> give_up;
    Instant since = std::chrono::steady_clock::now();
  };

  [[nodiscard]] bool is_awaited(const std::string& drive) const {
    const auto before = std::chrono::steady_clock::now() - drive_probe_period;
    return std::ranges::any_of(
        uses, [&](const Use& use) { return use.since < before && is_on_drive(use.file, drive); });
  }

  /// Probes the drive at the absolute `path` if that is due, and returns whether it hangs.
  bool hangs(Drive& drive, const std::string& path, bool is_scan_blocked) const {
    const bool has_mounts_changed =
        std::exchange(drive.mount_changes, mount_changes) != mount_changes;
    if (!*drive.has_answered) {
      // A probe stays stuck in a share that was detached, so a new mount needs a new one.
      if (has_mounts_changed && !drive.probes.is_behind_by(1)) {
        probe_drive(drive.probes, path, drive.has_answered);
      }
      return drive.since_probe >= drive_hung_after;
    }
    if (drive.since_probe >= drive_probe_period && (is_scan_blocked || is_awaited(path))) {
      drive = {std::make_shared<std::atomic<bool>>(false), Millis{0}, mount_changes};
      probe_drive(drive.probes, path, drive.has_answered);
    }
    return false;
  }

  std::mutex mutex;
  std::map<std::string, std::map<std::string, Drive>> folders;
  std::list<Use> uses;
  UniqueFd mount_table{::open("/proc/self/mounts", O_RDONLY | O_CLOEXEC)};
  std::uint64_t mount_changes = 0;
};

DriveMonitor::DriveMonitor() : state_(std::make_shared<State>()) {}

void DriveMonitor::add(const std::string& folder, const std::string& path) {
  const std::lock_guard lock(state_->mutex);
  if (auto& drives = state_->folders[folder]; drives.size() < monitored_drives_max) {
    drives.try_emplace(path);
  }
}

void DriveMonitor::forget(const std::string& folder) {
  const std::lock_guard lock(state_->mutex);
  state_->folders.erase(folder);
}

std::shared_ptr<const void> DriveMonitor::use(std::string file, std::function<void()> give_up) {
  std::unique_lock lock(state_->mutex);
  const auto use = state_->uses.insert(state_->uses.end(), {std::move(file), std::move(give_up)});
  lock.unlock();
  return {&*use, [state = state_, use](const void* /*same*/) {
            std::list<State::Use> ended;  // Its callback is destroyed without the lock.
            const std::lock_guard ending(state->mutex);
            ended.splice(ended.end(), state->uses, use);
          }};
}

PathSet DriveMonitor::check(const std::string& folder, Millis elapsed, bool is_scan_blocked) {
  std::unique_lock lock(state_->mutex);
  // proc(5): the table raises POLLPRI once after a mount or unmount.
  if (pollfd table{state_->mount_table.get(), POLLPRI, 0}; ::poll(&table, 1, 0) > 0) {
    ++state_->mount_changes;
  }
  PathSet hung;
  std::vector<std::function<void()>> lost;
  for (auto& [path, drive] : state_->folders[folder]) {
    const auto whole = join_path(folder, path);
    drive.since_probe += elapsed;
    if (find_enclosing(hung, path) != nullptr || !state_->hangs(drive, whole, is_scan_blocked)) {
      continue;
    }
    hung.insert(path);
    for (auto& use : state_->uses) {
      if (use.give_up && is_on_drive(use.file, whole)) {
        lost.push_back(std::exchange(use.give_up, nullptr));
      }
    }
  }
  lock.unlock();
  for (const auto& give_up : lost) {
    give_up();
  }
  return hung;
}

}  // namespace hearth::home
