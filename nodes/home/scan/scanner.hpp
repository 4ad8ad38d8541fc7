#pragma once
// Finds the media files under the home's folders and reads their tags. Real folders are hostile:
// no link is followed unasked, only regular files are opened, nothing unchanged is opened at
// all, and what parses untrusted bytes are child processes (probe_worker.hpp).

#include "actors/library/catalogue/scan_ports.hpp"
#include "messages/base/types.hpp"
#include "nodes/home/scan/drive_monitor.hpp"
#include "nodes/home/scan/probe_worker.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace hearth::home {

class FilmLookup;

struct ScannerOptions {
  ProbeOptions probe;
  std::size_t workers = 2;
  bool progress_bar = false;     ///< On stderr, which must be a terminal; else two log lines a run.
  bool follow_symlinks = false;  ///< Enter symlinked folders. Symlinked files are never followed.
  /// The pause between two sweeps of a media folder; zero turns them off. The default is an hour
  /// where inotify reports every change, and otherwise 30 s or 20 times the duration of the walk.
  /// A sweep of that default also waits for `Scanner::note_use`, so that idle disks can sleep.
  std::optional<Millis> sweep_period = {};
  std::shared_ptr<FilmLookup> lookup = {};  ///< Null: only the files in media folders count.
  /// Whether a media folder has become a link to a place that may not be served. It then counts as
  /// missing. Each run asks first, on the folder's thread.
  std::function<bool(const std::string& folder)> leads_outside = {};
  /// The folder on whose disk the databases of Apple Photos are copied, without a name.
  std::string scratch = "/var/tmp";
  DriveMonitor drives = {};  ///< Shared with whoever opens files for requests.
};

/// Each media folder gets a thread with its first `StartScan`, and is watched from then on. One
/// more thread notices when a drive hangs or returns, and then gives its media folder a new thread,
/// because the old one may be stuck.
class Scanner final {
 public:
  using Output = std::function<void(ScanInput)>;

  /// `output` is called from the scanner's threads, one at a time, and must not block.
  Scanner(ScannerOptions options, Output output);
  /// Stops, also in the middle of a run, and kills the workers. A thread that is stuck on a disk
  /// is left behind after 200 ms, and never calls `output` again.
  ~Scanner();
  Scanner(const Scanner&) = delete;
  Scanner& operator=(const Scanner&) = delete;

  // From any thread; return at once.
  void start(StartScan order);
  void resume(ContinueScan order);
  void forget(const ForgetFolder& order);
  /// Somebody looks into the library, so changes that the kernel does not report matter now.
  void note_use();

  /// Whether a media folder is being scanned, or has a change that is not scanned yet. A change
  /// counts from the moment that the kernel has queued its event.
  [[nodiscard]] bool has_work() const;
  /// Process ids of the workers that are alive. For tests and metrics.
  [[nodiscard]] std::vector<int> worker_pids() const;

 private:
  class Threads;
  std::unique_ptr<Threads> threads_;
};

}  // namespace hearth::home
