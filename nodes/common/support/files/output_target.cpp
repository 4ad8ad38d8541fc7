#include "nodes/common/support/files/output_target.hpp"

#include "nodes/common/support/files/files.hpp"

#include <cerrno>
#include <charconv>
#include <fcntl.h>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace hearth {
namespace {

/// The descriptor of this process that `link` stands for, or -1.
int own_descriptor_at(const std::filesystem::path& link) {
  int descriptor = -1;
  std::error_code unknown;
  if (std::filesystem::equivalent(link.parent_path(), "/proc/self/fd", unknown)) {
    const auto name = link.filename().string();
    std::from_chars(name.data(), name.data() + name.size(), descriptor);
  }
  return descriptor;
}

Result<OutputTarget> stream_target(const std::filesystem::path& path, int descriptor) {
  if (descriptor < 0) {
    return file_error(errno, path, "cannot open");
  }
  return OutputTarget{path, UniqueFd(descriptor)};
}

}  // namespace

Result<OutputTarget> find_output_target(std::filesystem::path path) {
  constexpr int links_max = 40;
  for (int links = 0; links < links_max; ++links) {
    struct stat status {};
    if (::lstat(path.c_str(), &status) != 0 || S_ISREG(status.st_mode)) {
      return OutputTarget{std::move(path), UniqueFd()};
    }
    // A duplicate keeps the offset and the append mode that the shell has set.
    if (const int descriptor = own_descriptor_at(path); descriptor >= 0) {
      return stream_target(path, ::fcntl(descriptor, F_DUPFD_CLOEXEC, 0));
    }
    if (!S_ISLNK(status.st_mode)) {
      return stream_target(path, ::open(path.c_str(), O_WRONLY | O_CLOEXEC | O_NOFOLLOW));
    }
    // In a user namespace, root's links in /dev seem to belong to somebody else.
    if (status.st_uid != ::geteuid() && status.st_uid != 0 && path.parent_path() != "/dev") {
      return Error{ErrorCode::value_invalid,
                   path.string() + " is another user's symbolic link: name the file itself"};
    }
    std::error_code error;
    const auto next = std::filesystem::read_symlink(path, error);
    if (error) {
      return file_error(error.value(), path, "cannot follow");
    }
    path = path.parent_path() / next;
  }
  return file_error(ELOOP, path, "cannot follow");
}

}  // namespace hearth
