#pragma once
// Opening media by place, and only what is a regular file under its media folder: no link on the
// way, no waiting for a FIFO, no device.

#include "nodes/common/support/files/unique_fd.hpp"

#include <cstdint>
#include <string>
#include <sys/stat.h>
#include <variant>

namespace hearth::home {

struct StreamSource;

/// Which bytes an open file holds: while these stay, the bytes do.
struct FileIdentity {
  std::uint64_t size = 0;
  std::int64_t mtime_ns = 0;
  std::uint64_t inode = 0;
  friend bool operator==(const FileIdentity&, const FileIdentity&) = default;
};

[[nodiscard]] std::int64_t nanoseconds_of(const timespec& time);
[[nodiscard]] FileIdentity identity_of(const struct stat& status);

enum class OpenFailure : std::uint8_t {
  vanished,
  symlink,
  special,
  unreadable,
  busy,         ///< Another program holds a lease, and has been asked to give it up. Try again.
  unavailable,  ///< The drive is missing.
  changed,      ///< It is not the version that was scanned.
  exhausted,    ///< The process or the system has no descriptor left. Try again.
};

/// Whether an open on this thread has been `exhausted` since the last call. A walk opens files for
/// many purposes, and takes each failure for a fact about the file.
[[nodiscard]] bool take_descriptor_shortage();

struct MediaFile {
  UniqueFd fd;
  FileIdentity identity;  ///< Of the open file.
  std::int64_t ctime_ns = 0;
};

/// `path` in `folder`, for reading. Never blocks on what it finds there. With `is_linked` the
/// folders on the way may be symbolic links.
[[nodiscard]] std::variant<MediaFile, OpenFailure> open_media_file(const std::string& folder,
                                                                   const std::string& path,
                                                                   bool is_linked = false);

/// Opens the file of a stream, checks that it is the version that was scanned, and tells a deleted
/// file from a missing drive.
[[nodiscard]] std::variant<MediaFile, OpenFailure> open_source(const StreamSource& source);

/// The folder `path` in `folder` (empty: itself), to list it. The media folder itself may be a
/// link, because its owner named it; nothing below may, unless `is_linked`.
[[nodiscard]] std::variant<UniqueFd, OpenFailure> open_media_folder(const std::string& folder,
                                                                    const std::string& path,
                                                                    bool is_linked = false);

/// A file of up to this size is fingerprinted in full.
inline constexpr std::uint64_t fingerprint_bytes = std::uint64_t{96} << 10U;

/// A hash of the file's size, start, middle and end. Zero: it cannot be read.
[[nodiscard]] std::uint64_t fingerprint_of(const MediaFile& file);

/// Whether the file system of `fd` is known to keep inode numbers. FAT, FUSE and SMB may not.
[[nodiscard]] bool has_stable_inodes(int fd);

[[nodiscard]] bool is_local_disk(int fd);
[[nodiscard]] bool is_mount_point(int folder);

}  // namespace hearth::home
