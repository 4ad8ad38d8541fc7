#include "nodes/home/scan/disk_status.hpp"

#include "actors/library/entries/item_trace.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/media_file.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <algorithm>
#include <chrono>
#include <fcntl.h>

namespace hearth::home {

namespace {

/// The probe version by which a known file is judged. Most songs and photos that release 0.10 has
/// read would give the same answer today, so they count as read by release 0.11.
std::uint32_t version_of_known(const KnownFile& known, const MediaType& type) {
  constexpr std::uint32_t songs_of_0_10 = 60;
  constexpr std::uint32_t photos_of_0_10 = 62;
  constexpr std::uint32_t step_to_0_11 = 2;
  const bool has_failed = known.rejected && known.disk.sidecars == 0;
  const bool is_of_0_10 = type.mime.starts_with("audio/")
                              ? known.probe_version == songs_of_0_10
                              : known.probe_version == photos_of_0_10 &&
                                    type.prober == Prober::picture && !type.is_camera_raw &&
                                    !is_one_of(type.extension, "heic heif hif avif jxl");
  return known.probe_version +
         (is_of_0_10 && !has_failed && !known.is_annotated ? step_to_0_11 : 0);
}

}  // namespace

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
  const auto links =
      status.stx_nlink > 1 ? std::min<std::uint32_t>(status.stx_nlink, UINT8_MAX) : 0;
  return {time_ns(status.stx_ctime), disk_key(status, folder, status.stx_size),
          folder.disk.mount_bytes, folder.disk.is_linked, static_cast<std::uint8_t>(links)};
}

bool is_unchanged(const FoundFile& file, const struct statx& status, DiskState disk) {
  const auto* known = file.known;
  if (known == nullptr || known->wants_proof || known->size != status.stx_size ||
      known->mtime_ns != time_ns(status.stx_mtime) ||
      version_of_known(*known, *file.type) < probe_version_of(*file.type)) {
    return false;
  }
  if (known->rejected) {
    return known->disk.ctime_ns == disk.ctime_ns &&
           (known->disk.sidecars == 0 ? known->probe_version >= rejection_version_of(*file.type)
                                      : known->disk.sidecars == disk.sidecars);
  }
  const auto subtitles = file.sidecars ? paths_hash(file.sidecars->subtitle_paths) : 0;
  disk.links = known->disk.links;  // A new count is no reason to read the file.
  return known->disk == disk && known->subtitles_hash == subtitles;
}

std::unique_ptr<FreshFile> fresh_file(const struct statx& status, bool is_watched) {
  using namespace std::chrono_literals;
  // A watched file may have been begun before its folder had a watch. A copy to a share pauses for
  // longer, and the share's clock may be hours off. Some copiers set an old mtime from the start.
  const Millis quiet = is_watched ? 200ms : 10s;
  const Millis fresh_for = is_watched ? quiet : 24h;
  const auto mtime_ns = time_ns(status.stx_mtime);
  const auto ctime_ns = time_ns(status.stx_ctime);
  const std::chrono::nanoseconds written(is_watched ? mtime_ns : std::max(mtime_ns, ctime_ns));
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  if (written <= now - fresh_for || (is_watched && written > now)) {
    return nullptr;
  }
  return std::make_unique<FreshFile>(
      FreshFile{status.stx_size, mtime_ns, ctime_ns, std::chrono::steady_clock::now() + quiet});
}

}  // namespace hearth::home
