#pragma once

#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/home/scan/scanner.hpp"

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace hearth::home {

/// A folder counts as `walking` from the moment that a change in it is noticed.
enum class ScanPhase : std::uint8_t { idle, probing, walking };

/// What the thread of one media folder shares with the others. `ScanHub::mutex` guards the
/// members that are not atomic.
struct FolderMailbox {
  UniqueFd wake;  ///< An eventfd.
  PathSet hung;   ///< The drives that the thread must not touch. It never changes.
  std::atomic<bool> is_stopped = false;
  std::atomic<bool> has_order = false;
  std::atomic<bool> is_alive = true;     ///< Set by the thread as it works, cleared by the monitor.
  std::atomic<bool> is_resting = false;  ///< The thread waits for events, and not for a disk.
  std::atomic<std::uint64_t> resumed_run = 0;
  std::uint64_t run = 0;  ///< Of the latest order.
  std::optional<StartScan> order;
  ScanPhase phase = ScanPhase::walking;
  ScanProgress progress;  ///< Of a requested run.
  std::vector<int> worker_pids;
  bool has_work = true;  ///< A run or a change was pending when the thread last began to rest.
  int watch = -1;        ///< The inotify descriptor of the thread, which is open until it stops.
  Millis silence{0};
  bool is_stalled = false;
};

/// ScanHub is the state that a `Scanner` shares with its threads. A thread that is stuck on a disk
/// may outlive the scanner, and keeps the hub alive. Nobody touches a disk while holding `mutex`.
struct ScanHub {
  ScannerOptions options;
  Scanner::Output output;  ///< Called with `mutex` held, and never for a stopped folder.
  std::atomic<std::uint64_t> uses = 0;  ///< Counts the calls of `Scanner::note_use`.
  std::mutex mutex;
  std::condition_variable changed;
  std::map<std::string, std::shared_ptr<FolderMailbox>> folders;
};

/// Scans and watches one media folder on the calling thread until its mailbox is stopped.
void follow_folder(const std::string& folder, ScanHub& hub, FolderMailbox& mailbox);

}  // namespace hearth::home
