#include "nodes/common/sandbox/sandbox.hpp"

#include "nodes/common/sandbox/syscall_filter.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <linux/landlock.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <system_error>
#include <unistd.h>

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
#define HEARTH_SHADOW_MEMORY 1
#elif defined(__has_feature)
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
#define HEARTH_SHADOW_MEMORY 1
#endif
#endif

namespace hearth::sandbox {

namespace {

constexpr std::array system_libraries{"/lib",       "/lib64",         "/usr/lib",
                                      "/usr/lib64", "/usr/local/lib", "/etc/ld.so.cache"};

/// Zero leaves only the inherited limit.
bool lower_limit(decltype(RLIMIT_CPU) resource, std::uint64_t value) {
  rlimit limit{};
  if (::getrlimit(resource, &limit) != 0) {
    return false;
  }
  if (value != 0 && value < limit.rlim_max) {
    limit.rlim_cur = limit.rlim_max = static_cast<rlim_t>(value);
  }
  return ::setrlimit(resource, &limit) == 0;
}

bool limit_resources(const Policy& policy) {
  // This fails only if the priority is lower already.
  static_cast<void>(::setpriority(PRIO_PROCESS, 0, policy.niceness));
#ifndef HEARTH_SHADOW_MEMORY
  if (!lower_limit(RLIMIT_AS, policy.memory_bytes_max)) {
    return false;
  }
#endif
  const rlimit nothing{0, 0};
  return ::setrlimit(RLIMIT_CORE, &nothing) == 0 && ::setrlimit(RLIMIT_FSIZE, &nothing) == 0 &&
         lower_limit(RLIMIT_CPU, policy.cpu_s_max) &&
         lower_limit(RLIMIT_NOFILE, policy.descriptors_max);
}

bool allow_reading(int ruleset, const std::string& path) {
  const UniqueFd place(::open(path.c_str(), O_PATH | O_CLOEXEC));
  struct stat status {};
  if (!place || ::fstat(place.get(), &status) != 0) {
    return true;
  }
  landlock_path_beneath_attr rule{};
  rule.parent_fd = place.get();
  rule.allowed_access = LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_EXECUTE |
                        (S_ISDIR(status.st_mode) ? LANDLOCK_ACCESS_FS_READ_DIR : 0);
  // EBADFD means a pipe or another object outside the file system, which needs no rule.
  return ::syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0) == 0 ||
         errno == EBADFD;
}

bool restrict_files(const Policy& policy) {
  landlock_ruleset_attr handled{};
  // These are all rights of Landlock's first version. The seccomp filter covers the later ones.
  handled.handled_access_fs = (LANDLOCK_ACCESS_FS_MAKE_SYM << 1U) - 1;
  const UniqueFd ruleset(
      static_cast<int>(::syscall(SYS_landlock_create_ruleset, &handled, sizeof handled, 0)));
  const auto allow = [&ruleset](const std::string& path) {
    return allow_reading(ruleset.get(), path);
  };
  return ruleset && std::ranges::all_of(system_libraries, allow) &&
         std::ranges::all_of(policy.readable, allow) && allow(policy.program) &&
         ::syscall(SYS_landlock_restrict_self, ruleset.get(), 0) == 0;
}

Error confinement_error(const std::string& what, int number) {
  return {ErrorCode::not_allowed,
          "cannot apply " + what + ": " + std::generic_category().message(number)};
}

}  // namespace

bool has_landlock() {
  return ::syscall(SYS_landlock_create_ruleset, nullptr, 0, LANDLOCK_CREATE_RULESET_VERSION) > 0;
}

Result<void> confine(const Policy& policy) {
  if (::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || !limit_resources(policy)) {
    return confinement_error("resource limits", errno);
  }
  const bool uses_landlock = has_landlock();
  if (uses_landlock && !restrict_files(policy)) {
    return confinement_error("the Landlock rules", errno);
  }
  if (const int failure = filter_syscalls(!policy.program.empty(), uses_landlock); failure != 0) {
    return confinement_error("the seccomp filter", failure);
  }
  return {};
}

}  // namespace hearth::sandbox
