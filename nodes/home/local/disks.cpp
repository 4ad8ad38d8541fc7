#include "nodes/home/local/disks.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <chrono>

namespace hearth::home {

std::string disk_root(const std::string& folder, const std::string& path, const DiskState& state) {
  return (folder + '/' + path).substr(0, std::max<std::size_t>(folder.size(), state.mount_bytes));
}

Error drive_error(const StreamSource& source) {
  // Which of the links on a path leads to the drive is not stored.
  if (!source.may_name_drive || source.disk.is_linked || source.folder.empty()) {
    return {ErrorCode::item_unavailable, ""};
  }
  const auto root = disk_root(source.folder, source.path, source.disk);
  return {ErrorCode::item_unavailable,
          "the drive of the folder '" + display_name(split_path(root).second) +
              "' is not connected or does not respond: check it at the home"};
}

Disks::~Disks() {
  const auto now = std::chrono::steady_clock::now();
  // The first round tells all pools, so that a hung one delays no other.
  for (const Instant deadline : {now, now + Millis{150}}) {
    for (const auto& [root, disk] : disks_) {
      for (const auto* pool :
           {&disk.sends, &disk.tiles, &disk.pictures, &disk.subtitles, &disk.reads}) {
        pool->retire(deadline);
      }
    }
  }
}

Disk Disks::of(const StreamSource& source) {
  const auto root = disk_root(source.folder, source.path, source.disk);
  const std::lock_guard lock(mutex_);
  return disks_[source.disk.is_linked ? root + '/' : root];  // A link may lead to another drive.
}

}  // namespace hearth::home
