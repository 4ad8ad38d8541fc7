// hearth-sandbox PARENT_PID PROGRAM [ARGUMENT...] confines itself and executes PROGRAM, which can
// then read only its libraries and the files on its standard input and its descriptors from 3 on.
// It is a program of its own so that a home, which may run inside another application, never has to
// fork.

#include "nodes/common/sandbox/embedded_files.hpp"
#include "nodes/common/sandbox/sandbox.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <algorithm>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <link.h>
#include <string>
#include <string_view>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>

namespace {

[[noreturn]] void fail(int status, const std::string& message) {
  std::fprintf(stderr, "hearth-sandbox: %s\n", message.c_str());
  std::_Exit(status);
}

/// Returns a descriptor of an embedded library that closes on exec, or -1.
int open_library(const char* name) {
  const auto code = hearth::sandbox::embedded_file(name);
  const int file = ::memfd_create(name, MFD_CLOEXEC);
  return ::write(file, code.data(), code.size()) == std::ssize(code) ? file : -1;
}

/// Keeps a library open for the program, and returns its entry in LD_PRELOAD.
std::string preloaded(int library) {
  return ::fcntl(library, F_SETFD, 0) == 0 ? " /proc/self/fd/" + std::to_string(library) : "";
}

bool cannot_be_reopened(const std::string& path) {
  std::error_code unknown;
  if (!std::filesystem::is_regular_file(path, unknown)) {
    return false;
  }
  // A stacked file system may open the lower file only at the first read.
  const hearth::UniqueFd file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  char first = 0;
  return ::read(file.get(), &first, 1) < 0;
}

/// A static program or a script would ignore LD_PRELOAD.
bool has_dynamic_loader(const std::filesystem::path& program) {
  const hearth::UniqueFd file(::open(program.c_str(), O_RDONLY | O_CLOEXEC));
  ElfW(Ehdr) header{};
  if (::pread(file.get(), &header, sizeof header, 0) != sizeof header ||
      std::memcmp(header.e_ident, ELFMAG, SELFMAG) != 0) {
    return false;
  }
  ElfW(Phdr) segment{};
  for (std::size_t index = 0; index < header.e_phnum && segment.p_type != PT_INTERP; ++index) {
    const auto offset = static_cast<off_t>(header.e_phoff + index * sizeof segment);
    if (::pread(file.get(), &segment, sizeof segment, offset) != sizeof segment) {
      return false;
    }
  }
  return segment.p_type == PT_INTERP;
}

}  // namespace

int main(int argc, char** argv) {
  namespace sandbox = hearth::sandbox;
  if (argc < 3) {
    fail(2, "usage: hearth-sandbox PARENT_PID PROGRAM [ARGUMENT...]; `hearth home` starts it");
  }
  // The comparison catches a parent that died before the signal was requested.
  if (::prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || std::to_string(::getppid()) != argv[1]) {
    fail(sandbox::exit_not_confined, "PARENT_PID is not the parent of this process");
  }
  std::error_code failure;
  const auto program = std::filesystem::canonical(argv[2], failure);
  if (failure) {
    fail(sandbox::exit_not_executed, std::string(argv[2]) + ": " + failure.message());
  }
  // A program outside the system's folders brings its libraries, in PREFIX/lib or beside itself.
  const auto folder = program.parent_path();
  const bool is_in_prefix = folder.filename() == "bin" || folder.filename() == "libexec";
  const auto libraries = (is_in_prefix ? folder.parent_path() : folder) / "lib";
  sandbox::Policy policy{.readable = {"/proc/self/fd/0", libraries.string()},
                         .program = program.string(),
                         .memory_bytes_max = std::uint64_t{4} << 30U,
                         .niceness = 5};
  struct stat status {};
  for (int fd = STDERR_FILENO + 1; ::fstat(fd, &status) == 0 && S_ISREG(status.st_mode); ++fd) {
    policy.readable.push_back("/proc/self/fd/" + std::to_string(fd));
    policy.descriptors_max += 2;  // The program opens it again.
  }
  // A confined process cannot write them.
  const int input_library = open_library("libinherited_input.so");
  auto preloads = std::string_view(argv[argc - 1]).starts_with(sandbox::late_arguments_option)
                      ? preloaded(open_library("liblate_arguments.so"))
                      : "";
  const bool has_landlock = sandbox::has_landlock();
  if (!has_landlock) {
    const auto filter = preloaded(open_library("libno_opening.so"));
    if (filter.empty()) {
      fail(sandbox::exit_not_confined, "cannot preload the second seccomp filter");
    }
    if (!has_dynamic_loader(program)) {
      fail(sandbox::exit_not_executed, "without Landlock, PROGRAM must be linked dynamically");
    }
    preloads += filter;
  }
  const auto confined = sandbox::confine(policy);
  if (!confined) {
    fail(sandbox::exit_not_confined, confined.error().detail);
  }
  if (!has_landlock || std::ranges::any_of(policy.readable, cannot_be_reopened)) {
    preloads += preloaded(input_library);
  }
  if (!preloads.empty()) {
    ::setenv("LD_PRELOAD", preloads.c_str(), 1);
  }
  ::execv(argv[2], argv + 2);
  fail(sandbox::exit_not_executed, "cannot execute " + program.string());
}
