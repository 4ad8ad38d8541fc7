#include "nodes/home/scan/disk_status.hpp"

#include "actors/library/names/stable_hash.hpp"
#include "nodes/home/scan/media_file.hpp"

#include <fcntl.h>

namespace hearth::home {

bool read_status(int folder, const char* name, struct statx& status) {
  return ::statx(folder, name, AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH, STATX_BASIC_STATS | STATX_BTIME,
                 &status) == 0;
}

std::int64_t time_ns(const statx_timestamp& time) {
  return nanoseconds_of({time.tv_sec, time.tv_nsec});
}

std::uint64_t disk_key(const struct statx& status, const FoundFolder& folder,
                       std::uint64_t substitute) {
  if (folder.has_stable_inodes && (status.stx_mask & STATX_BTIME) != 0 &&
      status.stx_btime.tv_sec != 0) {
    return stable_hash(status.stx_ino, time_ns(status.stx_btime)) | 1U;
  }
  return stable_hash(substitute, time_ns(status.stx_mtime)) << 1U;
}

DiskState file_state(const struct statx& status, const FoundFolder& folder) {
  return {time_ns(status.stx_ctime), disk_key(status, folder, status.stx_size),
          folder.disk.mount_bytes, folder.disk.is_linked};
}

}  // namespace hearth::home
