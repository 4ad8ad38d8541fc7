#include "nodes/home/setup/held_input.hpp"

#include "nodes/common/support/files/files.hpp"

#include <cerrno>
#include <charconv>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>

namespace hearth::setup {
namespace {

/// With the process id instead of "self", it also serves the child that tries a new program.
std::string own_descriptors() {
  std::error_code ignored;
  return "/proc/" + std::filesystem::read_symlink("/proc/self", ignored).string() + "/fd/";
}

}  // namespace

bool is_descriptor_path(std::string_view path) {
  return path.starts_with("/dev/fd/") || path.starts_with("/proc/") || path == "/dev/stdin";
}

Result<std::string> hold_input(const std::string& path, std::size_t bytes_max) {
  struct stat file {};
  if (::stat(path.c_str(), &file) != 0 || path.starts_with(own_descriptors())) {
    return path;
  }
  if (S_ISREG(file.st_mode)) {
    const int held = is_descriptor_path(path) ? ::open(path.c_str(), O_RDONLY | O_CLOEXEC) : -1;
    return held < 0 ? path : own_descriptors() + std::to_string(held);
  }
  HEARTH_TRY_VALUE(bytes, read_file(path, bytes_max));
  if (bytes.empty()) {
    return path;  // Its reader says so, under the name that the owner gave.
  }
  const int held = ::memfd_create("input", MFD_CLOEXEC);  // It is never closed.
  if (held < 0 || ::fchmod(held, 0600) != 0 || !write_all_bytes(held, bytes)) {
    return file_error(errno, path, "cannot keep");
  }
  return own_descriptors() + std::to_string(held);
}

void pass_on_held_inputs(const std::vector<std::string>& command) {
  const auto prefix = own_descriptors();
  for (const auto& word : command) {
    if (int held = -1; word.starts_with(prefix)) {
      std::from_chars(word.data() + prefix.size(), word.data() + word.size(), held);
      ::fcntl(held, F_SETFD, 0);
    }
  }
}

}  // namespace hearth::setup
