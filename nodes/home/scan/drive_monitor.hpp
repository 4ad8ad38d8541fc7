#pragma once

#include "actors/library/entries/scan_scope.hpp"
#include "messages/base/types.hpp"

#include <functional>
#include <memory>
#include <string>

namespace hearth::home {

/// DriveMonitor tells a hung drive from a slow file. A drive is a media folder, or a mount point or
/// symlinked folder in one. While a scan or a request waits for a drive, a thread of its own asks
/// it for its free space, which no cache answers for a share. An idle drive is never asked, so that
/// it can sleep. Any thread may call it, and no call waits for a disk. Copies share their state.
class DriveMonitor {
 public:
  DriveMonitor();

  /// `path` is in the media folder `folder`. Call it before that drive is first touched.
  void add(const std::string& folder, const std::string& path);
  void forget(const std::string& folder);

  /// Notes that a request needs the absolute path `file` until the result is dropped. If its drive
  /// hangs, `give_up` is called once, on the thread that calls `check`. It must not block.
  [[nodiscard]] std::shared_ptr<const void> use(std::string file, std::function<void()> give_up);

  /// Returns the drives of `folder` that hang. `elapsed` is the time since the last call for it.
  [[nodiscard]] PathSet check(const std::string& folder, Millis elapsed, bool is_scan_blocked);

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace hearth::home
