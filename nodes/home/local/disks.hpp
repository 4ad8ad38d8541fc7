#pragma once

#include "actors/library/entries/stream_source.hpp"
#include "messages/base/error.hpp"
#include "nodes/common/support/program/blocking_pool.hpp"

#include <map>
#include <mutex>
#include <string>

namespace hearth::home {

/// The threads of one disk. Each kind of work has its own, so that slow work delays no other kind.
struct Disk {
  BlockingPool reads{8};      ///< Open, read and close files.
  BlockingPool sends{1024};   ///< One thread for each sendfile transfer.
  BlockingPool tiles{2};      ///< Quick pictures and texts. Each thread keeps a probe worker.
  BlockingPool pictures{2};   ///< Likewise. Large pictures and the frames of films take seconds.
  BlockingPool subtitles{2};  ///< Likewise. An embedded track takes a pass over the whole film.
};

/// The media folder, or the mount point in it, that holds the file at `path`.
[[nodiscard]] std::string disk_root(const std::string& folder, const std::string& path,
                                    const DiskState& state);

/// The error for a file whose drive is missing or hangs.
[[nodiscard]] Error drive_error(const StreamSource& source);

/// Disks gives each media folder, and each mount point in one, threads of its own. Any thread may
/// call it.
class Disks {
 public:
  Disks() = default;
  Disks(const Disks&) = delete;
  Disks& operator=(const Disks&) = delete;
  /// Waits at most 150 ms for the threads.
  ~Disks();

  [[nodiscard]] Disk of(const StreamSource& source);

 private:
  std::mutex mutex_;
  std::map<std::string, Disk> disks_;
};

}  // namespace hearth::home
