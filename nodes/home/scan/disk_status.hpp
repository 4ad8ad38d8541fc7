#pragma once
// What the kernel says of a file or folder, and the key by which a scan knows it again.

#include "nodes/home/scan/folder_walk.hpp"

#include <cstdint>
#include <memory>
#include <sys/stat.h>

namespace hearth::home {

/// It follows no link. An empty `name` means `folder` itself.
bool read_status(int folder, const char* name, struct statx& status);
[[nodiscard]] std::int64_t time_ns(const statx_timestamp& time);

/// `substitute` and the mtime stand in where inode and birth time cannot identify a file.
[[nodiscard]] std::uint64_t disk_key(const struct statx& status, const FoundFolder& folder,
                                     std::uint64_t substitute);
[[nodiscard]] DiskState file_state(const struct statx& status, const FoundFolder& folder);

/// Whether `file` need not be read again. `disk` is its `file_state` with its sidecars.
[[nodiscard]] bool is_unchanged(const FoundFile& file, const struct statx& status, DiskState disk);
/// Null for a file that has been at rest for long. If it `is_watched`, inotify reports its writes.
[[nodiscard]] std::unique_ptr<FreshFile> fresh_file(const struct statx& status, bool is_watched);

}  // namespace hearth::home
