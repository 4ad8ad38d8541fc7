#include "nodes/common/sandbox/kernel_check.hpp"

#include "nodes/common/sandbox/program_run.hpp"
#include "nodes/common/sandbox/sandbox.hpp"
#include "nodes/common/support/program/companion_program.hpp"

#include <cerrno>
#include <fcntl.h>
#include <linux/openat2.h>
#include <linux/seccomp.h>
#include <string>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

namespace hearth::sandbox {

namespace {

bool has_openat2() {
  open_how how{};
  how.flags = O_PATH | O_CLOEXEC;
  return static_cast<bool>(
      UniqueFd(static_cast<int>(::syscall(SYS_openat2, AT_FDCWD, "/", &how, sizeof how))));
}

bool has_pidfd() {
  const UniqueFd self(static_cast<int>(::syscall(SYS_pidfd_open, ::getpid(), 0)));
  siginfo_t info{};
  return self && ::syscall(SYS_pidfd_send_signal, self.get(), 0, nullptr, 0) == 0 &&
         ::waitid(P_PIDFD, static_cast<id_t>(self.get()), &info, WEXITED | WNOHANG) != 0 &&
         errno == ECHILD;
}

/// Only a kernel that has filters gets as far as reading the missing one.
bool has_seccomp_filters() {
  return ::syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_TSYNC, nullptr) != 0 &&
         errno == EFAULT;
}

/// Why a child cannot confine itself. Empty if it can, or if that cannot be told.
std::string confinement_failure() {
  constexpr Millis patience{5000};
  constexpr std::size_t message_bytes_max = 200;
  const auto launcher = companion_program("hearth-sandbox");
  const auto run = run_program({launcher, std::to_string(::getpid()), launcher}, {});
  if (!run || run.value().wait(patience) != exit_not_confined) {
    return {};
  }
  const auto said = last_bytes(run.value().errors, message_bytes_max);
  const auto begin = said.find(' ') + 1;  // After the program's name.
  return said.substr(begin, said.find_first_of(":\n", begin) - begin);
}

}  // namespace

Result<void> check_kernel() {
  std::string missing;
  for (const auto& [name, is_there] : {std::pair{"openat2", has_openat2()},
                                       {"pidfd", has_pidfd()},
                                       {"seccomp", has_seccomp_filters()}}) {
    missing += is_there ? "" : (missing.empty() ? "" : " and ") + std::string(name);
  }
  const auto failure = missing.empty() ? confinement_failure() : "";
  if (missing.empty() && failure.empty()) {
    return {};
  }
  const auto cause = missing.empty() ? "the sandbox does not work on this kernel (" + failure + ")"
                                     : "the kernel lacks or forbids " + missing;
  return Error{ErrorCode::not_found,
               cause +
                   ", so a home cannot open media safely: use Linux 5.6 or later with seccomp "
                   "filters, and in a container or a service allow those system calls"};
}

}  // namespace hearth::sandbox
