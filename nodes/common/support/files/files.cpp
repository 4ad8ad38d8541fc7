#include "nodes/common/support/files/files.hpp"

#include "nodes/common/support/files/folder_anchor.hpp"
#include "nodes/common/support/files/output_target.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "storage/input/bounded_file.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <fmt/format.h>
#include <string>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>

namespace hearth {
namespace {

namespace fs = std::filesystem;

bool has_content(const fs::path& path, BytesView bytes) {
  const auto found = input::read_bytes(path, bytes.size());
  return found && std::ranges::equal(found.value(), bytes);
}

Result<void> write_in_place(const fs::path& path, BytesView bytes) {
  const auto target = find_output_target(path);
  if (!target) {
    return target.error();
  }
  const auto& stream = target.value().stream;
  if (!stream || !write_all_bytes(stream.get(), bytes)) {
    return file_error(stream ? errno : ENOENT, path, "cannot write");
  }
  return {};
}

/// The tools of a NAS change the modes of whole trees. Closing the data folder hides its other
/// secrets too. A FAT medium accepts the change, but does not make it.
bool make_private_in_data_folder(const fs::path& secret) {
  const auto folder = secret.parent_path();
  struct stat status {};
  if (!is_there(folder / "role") || ::chmod(secret.c_str(), 0600) != 0 ||
      ::stat(secret.c_str(), &status) != 0 || (status.st_mode & 077U) != 0) {
    return false;
  }
  static_cast<void>(::chmod(folder.c_str(), 0700));
  logs::warning("data.exposed", "other users could read a secret file, so its mode is 0600 again",
                {{"path", secret.string()}});
  return true;
}

}  // namespace

bool write_all_bytes(int fd, BytesView bytes) {
  while (!bytes.empty()) {
    const auto written = ::write(fd, bytes.data(), bytes.size());
    if (written < 0 && errno != EINTR) {
      return false;
    }
    bytes = bytes.subspan(written < 0 ? 0 : static_cast<std::size_t>(written));
  }
  return true;
}

bool sync_folder_names(const fs::path& folder) {
  const UniqueFd fd(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  return fd && ::fsync(fd.get()) == 0;
}

Error file_error(int error_number, const fs::path& path, std::string_view doing) {
  return {input::file_error_code(error_number),
          fmt::format("{} {}: {}", doing, path.string(), std::strerror(error_number))};
}

Result<fs::path> absolute_path(const fs::path& path) {
  std::error_code error;
  const auto absolute = fs::absolute(path, error);
  if (path.empty() || error) {
    return Error{ErrorCode::value_invalid,
                 path.empty()
                     ? "a path is empty"
                     : fmt::format("cannot tell where {} is: {}", path.string(), error.message())};
  }
  return absolute.lexically_normal();
}

bool is_there(const fs::path& path) {
  std::error_code unknown;
  return fs::exists(path, unknown);
}

Result<void> check_private(const fs::path& path) {
  struct stat status {};
  if (::stat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode) &&
      (status.st_mode & 077U) != 0 && !make_private_in_data_folder(path)) {
    return Error{
        ErrorCode::not_readable,
        fmt::format("{} can be read by others; make its mode 0600, or mount a FAT or exFAT "
                    "medium with `-o umask=077`",
                    path.string())};
  }
  return {};
}

Result<Bytes> read_file(const fs::path& path, std::size_t bytes_max) {
  return input::read_bytes(path, bytes_max);
}

Result<void> write_file(const fs::path& path, BytesView bytes, mode_t mode) {
  const auto absolute = absolute_path(path);
  if (!absolute) {
    return absolute.error();
  }
  // Links elsewhere are replaced, not followed: others may write in an export store.
  if (const auto& name = absolute.value().native(); absolute.value().parent_path() == "/dev" ||
                                                    name.starts_with("/dev/fd/") ||
                                                    name.starts_with("/proc/self/fd/")) {
    return write_in_place(absolute.value(), bytes);
  }
  const fs::path temporary = path.string() + ".new";
  ::unlink(temporary.c_str());  // of a crash; its mode might be another
  const UniqueFd fd(::open(temporary.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode));
  if (!fd) {
    return file_error(errno, path, "cannot write");
  }
  if (!write_all_bytes(fd.get(), bytes) || ::fchmod(fd.get(), mode) != 0 ||
      ::fsync(fd.get()) != 0 || ::rename(temporary.c_str(), path.c_str()) != 0 ||
      !sync_folder_names(absolute.value().parent_path())) {
    const auto error = file_error(errno, path, "cannot write");
    ::unlink(temporary.c_str());
    return error.code == ErrorCode::disk_full && has_content(path, bytes) ? Result<void>() : error;
  }
  return {};
}

Result<void> write_file(const fs::path& path, std::string_view text, mode_t mode) {
  return write_file(
      path, BytesView{reinterpret_cast<const std::uint8_t*>(text.data()), text.size()}, mode);
}

Result<void> make_folder(const fs::path& path) {
  std::error_code error;
  const auto absolute = fs::absolute(path, error);
  HEARTH_TRY(FolderAnchor::check_around(absolute));
  if (fs::is_directory(absolute, error)) {
    return {};
  }
  if (absolute.has_parent_path() && absolute.parent_path() != absolute) {
    if (auto made = make_folder(absolute.parent_path()); !made) {
      return made;
    }
  }
  if (::mkdir(absolute.c_str(), 0700) != 0 && errno != EEXIST) {
    // What is above it is there: a file system that knows no new folders, as /proc.
    return file_error(errno == ENOENT ? EPERM : errno, absolute, "cannot make");
  }
  if (!fs::is_directory(absolute, error)) {
    return file_error(ENOTDIR, absolute, "cannot use");
  }
  return {};
}

Result<void> probe_space(const fs::path& folder, std::size_t bytes) {
  const auto path = folder / "space_probe";
  const UniqueFd fd(::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
  if (!fd) {
    return file_error(errno, folder, "cannot write in");
  }
  // Written, not allocated: file systems that share blocks promise nothing by fallocate.
  const bool written = write_all_bytes(fd.get(), Bytes(bytes, 0xA5)) && ::fdatasync(fd.get()) == 0;
  const int error_number = errno;
  ::unlink(path.c_str());
  if (!written) {
    return file_error(error_number, folder, "cannot write in");
  }
  return {};
}

}  // namespace hearth
