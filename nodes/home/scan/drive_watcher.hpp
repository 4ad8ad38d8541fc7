#pragma once

#include "actors/library/entries/scan_scope.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/home/scan/drive_monitor.hpp"

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace hearth::home {

/// DriveWatcher notices what inotify does not report: a drive that is mounted in a media folder,
/// and a folder that goes away or comes back as a whole. It reads no folder.
/// One thread uses it. All paths are in the media folder.
class DriveWatcher {
 public:
  /// It touches nothing in `hung`, and tells `monitor` of each mount point.
  DriveWatcher(std::string folder, PathSet hung, DriveMonitor monitor);

  /// Stops checking the places in `scope`, except the media folder itself.
  void forget(const ScanScope& scope);
  /// Checks `path` from now on. If it `is_missing`, any change of its content counts too.
  void watch(const std::string& path, bool is_missing);
  /// The places that have changed since the last call. Even a `stat` may wake a NAS, so without
  /// `may_wake` it looks only at places that are gone, unless something was mounted or unmounted.
  [[nodiscard]] std::vector<std::string> take_changed(bool may_wake);

 private:
  using Signature = std::array<std::uint64_t, 6>;

  [[nodiscard]] Signature signature_of(const std::string& path, bool is_missing) const;
  [[nodiscard]] PathSet mounts_inside();

  std::string folder_;
  PathSet hung_;
  DriveMonitor monitor_;
  UniqueFd mount_table_;
  PathSet mounts_;
  std::map<std::pair<std::string, bool>, Signature> places_;
};

}  // namespace hearth::home
