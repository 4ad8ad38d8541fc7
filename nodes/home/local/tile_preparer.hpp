#pragma once

#include "actors/library/catalogue/scan_ports.hpp"
#include "nodes/home/local/content_opener.hpp"

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <filesystem>
#include <map>
#include <mutex>
#include <string>
#include <thread>

namespace hearth::home {

struct PreparingOptions {
  std::size_t tiles_max = 200;  ///< For each disk and scan. A phone's screen shows about 40.
  /// How long nothing must have been served. A player leaves shorter gaps between its segments.
  Millis quiet_for{10'000};
  /// How long after its last read a disk counts as awake. Disks spin down after several minutes.
  Millis awake_for{60'000};
  std::filesystem::path power_supplies = "/sys/class/power_supply";
};

/// TilePreparer fills the cache with the tiles of the newest photos and clips that a scan has just
/// read, newest first and one at a time. It pauses while anything else is served. It gives up on a
/// battery, and when their disk may have gone to sleep. A list of the tiles lies in the cache's
/// folder meanwhile, so that the next start goes on after its scan. Any thread may call it.
class TilePreparer final {
 public:
  /// `content` must outlive the preparer.
  explicit TilePreparer(ContentOpener& content, PreparingOptions options = {});

  /// Takes each report of the scanner, and returns at once.
  void take(const ScanInput& report);
  /// Waits at most `timeout` until nothing is left to prepare for the scans that have ended. The
  /// preparer's thread then sleeps until the next scan ends.
  [[nodiscard]] bool wait_until_done(std::chrono::seconds timeout);

 private:
  struct Backlog {
    std::uint64_t run = 0;  ///< The scan that last read from the disk.
    bool is_scanned = false;
    Instant read_at;
    std::multimap<std::int64_t, StreamSource> by_date;
  };

  void note(const FileProbed& probed, std::uint64_t run);
  void add(StreamSource source, Backlog& backlog) const;
  void load_list();
  void save_list(std::unique_lock<std::mutex>& lock);
  void run(const std::stop_token& stop);
  [[nodiscard]] bool prepare(StreamSource source, const std::stop_token& stop);

  ContentOpener& content_;
  const PreparingOptions options_;
  const std::filesystem::path list_file_;
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::map<std::string, Backlog> disks_;
  bool has_scanned_ = false;  ///< A scan has ended since the start.
  bool is_list_loaded_ = false;
  bool is_list_outdated_ = false;
  std::jthread thread_;
};

}  // namespace hearth::home
