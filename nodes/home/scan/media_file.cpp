#include "nodes/home/scan/media_file.hpp"

#include "actors/library/entries/stream_source.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <linux/magic.h>
#include <linux/openat2.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/vfs.h>
#include <unistd.h>
#include <utility>
#include <xxhash.h>

namespace hearth::home {

namespace {

constexpr int open_attempts = 4;

UniqueFd open_beneath(int folder, const std::string& path, int flags, bool is_linked) {
  open_how how{};
  how.flags = static_cast<std::uint64_t>(flags | O_CLOEXEC | O_NOCTTY);
  how.resolve = is_linked ? RESOLVE_NO_MAGICLINKS : RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS;
  for (int attempt = 1;; ++attempt) {
    const auto fd = static_cast<int>(
        ::syscall(SYS_openat2, folder, path.empty() ? "." : path.c_str(), &how, sizeof how));
    // EAGAIN means a lease, or a rename that kept the kernel from proving the path.
    if (fd >= 0 || attempt == open_attempts || (errno != EINTR && errno != EAGAIN)) {
      return UniqueFd(fd);
    }
  }
}

bool& descriptor_shortage() {
  thread_local bool has_occurred = false;
  return has_occurred;
}

OpenFailure failure_of(int error) {
  switch (error) {
    case EMFILE:
    case ENFILE: descriptor_shortage() = true; return OpenFailure::exhausted;
    case ENOENT:
    case ENOTDIR: return OpenFailure::vanished;
    case ELOOP:
    case EXDEV: return OpenFailure::symlink;
    case ENXIO:
    case ENODEV: return OpenFailure::special;
    case EAGAIN:
    case EINTR: return OpenFailure::busy;
    case ENOTCONN:
    case ESTALE:
    case EHOSTDOWN:
    case EHOSTUNREACH:
    case ETIMEDOUT:
    case ENOMEDIUM: return OpenFailure::unavailable;
    default: return OpenFailure::unreadable;
  }
}

UniqueFd open_root(const std::string& folder) {
  return UniqueFd(::open(folder.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
}

bool is_empty_or_unreadable(const std::filesystem::path& folder) {
  std::error_code error;
  return std::filesystem::directory_iterator(folder, error) ==
         std::filesystem::directory_iterator();
}

bool is_drive_missing(const StreamSource& source) {
  const auto whole = source.folder + '/' + source.path;
  if (source.disk.mount_bytes != 0) {
    const auto mount = open_root(whole.substr(0, source.disk.mount_bytes));
    if (!mount || !is_mount_point(mount.get())) {
      return true;
    }
  }
  std::error_code error;
  for (auto above = std::filesystem::path(whole).parent_path();
       source.disk.is_linked && above.native().size() > source.folder.size();
       above = above.parent_path()) {
    if (std::filesystem::is_symlink(above, error) && is_empty_or_unreadable(above)) {
      return true;
    }
  }
  return is_empty_or_unreadable(source.folder);
}

bool is_scanned_version(const MediaFile& file, const StreamSource& source) {
  if (file.identity.size != source.size || file.identity.mtime_ns != source.mtime_ns) {
    return false;
  }
  const bool is_same_inode = file.identity.inode == source.inode;
  if (source.fingerprint == 0) {  // An earlier version scanned it.
    return is_same_inode || !has_stable_inodes(file.fd.get());
  }
  return (is_same_inode && file.ctime_ns == source.disk.ctime_ns) ||
         fingerprint_of(file) == source.fingerprint;
}

}  // namespace

bool take_descriptor_shortage() {
  return std::exchange(descriptor_shortage(), false);
}

std::int64_t nanoseconds_of(const timespec& time) {
  // Unsigned, because a time beyond the year 2262 must wrap around.
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(time.tv_sec) * 1'000'000'000U +
                                   static_cast<std::uint64_t>(time.tv_nsec));
}

FileIdentity identity_of(const struct stat& status) {
  return {static_cast<std::uint64_t>(status.st_size), nanoseconds_of(status.st_mtim),
          status.st_ino};
}

std::variant<MediaFile, OpenFailure> open_media_file(const std::string& folder,
                                                     const std::string& path, bool is_linked) {
  const auto root = open_root(folder);
  if (!root) {
    return failure_of(errno);
  }
  MediaFile file{open_beneath(root.get(), path, O_RDONLY | O_NONBLOCK | O_NOFOLLOW, is_linked), {}};
  if (!file.fd) {
    return failure_of(errno);
  }
  struct stat status {};
  if (::fstat(file.fd.get(), &status) != 0) {
    return OpenFailure::unreadable;
  }
  if (!S_ISREG(status.st_mode)) {
    return OpenFailure::special;
  }
  file.identity = identity_of(status);
  file.ctime_ns = nanoseconds_of(status.st_ctim);
  return file;
}

std::variant<UniqueFd, OpenFailure> open_media_folder(const std::string& folder,
                                                      const std::string& path, bool is_linked) {
  const auto root = open_root(folder);
  if (!root) {
    return failure_of(errno);
  }
  auto opened = open_beneath(root.get(), path, O_RDONLY | O_DIRECTORY, is_linked);
  if (!opened) {
    return failure_of(errno);
  }
  return opened;
}

std::variant<MediaFile, OpenFailure> open_source(const StreamSource& source) {
  auto opened = open_media_file(source.folder, source.path, source.disk.is_linked);
  if (const auto* failure = std::get_if<OpenFailure>(&opened)) {
    const bool is_passing = *failure == OpenFailure::busy || *failure == OpenFailure::exhausted;
    return !is_passing && is_drive_missing(source) ? OpenFailure::unavailable : *failure;
  }
  if (!source.art_file && !source.subtitle_file &&
      !is_scanned_version(std::get<MediaFile>(opened), source)) {
    return OpenFailure::changed;
  }
  return opened;
}

std::uint64_t fingerprint_of(const MediaFile& file) {
  constexpr std::uint64_t part = fingerprint_bytes / 3;
  const auto size = file.identity.size;
  const bool is_whole = size <= fingerprint_bytes;
  const std::array<std::uint64_t, 3> offsets{0, is_whole ? part : size / 2,
                                             is_whole ? 2 * part : size - part};
  std::array<char, part> buffer;
  std::uint64_t hash = size;
  for (const auto offset : offsets) {
    if (offset >= size) {
      break;
    }
    const auto wanted = std::min(part, size - offset);
    for (std::uint64_t have = 0; have < wanted;) {
      const auto got = ::pread(file.fd.get(), buffer.data() + have, wanted - have,
                               static_cast<off_t>(offset + have));
      if (got == 0 || (got < 0 && errno != EINTR)) {
        return 0;
      }
      have += static_cast<std::uint64_t>(std::max<ssize_t>(got, 0));
    }
    hash = ::XXH3_64bits_withSeed(buffer.data(), wanted, hash);
  }
  return std::max<std::uint64_t>(hash, 1);
}

bool has_stable_inodes(int fd) {
  constexpr std::uint32_t zfs = 0x2fc12fc1;
  constexpr std::uint32_t bcachefs = 0xca451a4e;
  constexpr std::array<std::uint32_t, 9> stable{
      EXT4_SUPER_MAGIC, XFS_SUPER_MAGIC, BTRFS_SUPER_MAGIC,     F2FS_SUPER_MAGIC,
      TMPFS_MAGIC,      NFS_SUPER_MAGIC, OVERLAYFS_SUPER_MAGIC, zfs,
      bcachefs};
  struct statfs system {};
  return ::fstatfs(fd, &system) == 0 &&
         std::ranges::count(stable, static_cast<std::uint32_t>(system.f_type)) != 0;
}

bool is_local_disk(int fd) {
  struct statfs system {};
  return ::fstatfs(fd, &system) == 0 && system.f_type != NFS_SUPER_MAGIC &&
         (system.f_type == MSDOS_SUPER_MAGIC || system.f_type == EXFAT_SUPER_MAGIC ||
          has_stable_inodes(fd));
}

bool is_mount_point(int folder) {
  struct statx own {};
  if (::statx(folder, "", AT_EMPTY_PATH, 0, &own) != 0) {
    return false;
  }
  if ((own.stx_attributes_mask & STATX_ATTR_MOUNT_ROOT) != 0) {
    return (own.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0;
  }
  struct statx above {};  // Before Linux 5.8.
  return ::statx(folder, "..", 0, 0, &above) == 0 &&
         (own.stx_dev_major != above.stx_dev_major || own.stx_dev_minor != above.stx_dev_minor);
}

}  // namespace hearth::home
