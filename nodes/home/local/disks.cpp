#include "nodes/home/local/disks.hpp"

#include <algorithm>
#include <chrono>

namespace hearth::home {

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
  const auto length = std::max<std::size_t>(source.folder.size(), source.disk.mount_bytes);
  const auto root = (source.folder + '/' + source.path).substr(0, length);
  const std::lock_guard lock(mutex_);
  return disks_[root];
}

}  // namespace hearth::home
