#include "nodes/common/sandbox/syscall_filter.hpp"

#include <cerrno>
#include <fcntl.h>
#include <initializer_list>
#include <linux/seccomp.h>
#include <memory>
#include <sched.h>
#include <seccomp.h>
#include <sstream>
#include <string>
#include <sys/prctl.h>
#include <unistd.h>

namespace hearth::sandbox {

namespace {

/// Calls that are allowed with any arguments, including their variants on 32-bit systems.
constexpr const char* harmless_syscalls =
    // Descriptors that the process already has, and those that lead nowhere else.
    "read readv pread64 preadv write writev lseek _llseek close dup dup2 dup3 fadvise64 "
    "fadvise64_64 recv recvfrom recvmsg send sendto poll ppoll ppoll_time64 select pselect6 "
    "pipe pipe2 eventfd2 "
    // File metadata, which the dynamic loader needs.
    "access faccessat faccessat2 stat stat64 lstat lstat64 fstat fstat64 newfstatat fstatat64 "
    "statx readlink readlinkat getdents64 getcwd "
    // Memory.
    "brk mmap mmap2 munmap mremap mprotect madvise membarrier cacheflush "
    // Threads and their signals.
    "futex futex_time64 set_robust_list set_tid_address rseq arch_prctl set_tls set_thread_area "
    "sched_yield sched_getaffinity sched_getparam sched_getscheduler sched_get_priority_min "
    "sched_get_priority_max rt_sigaction rt_sigprocmask rt_sigreturn sigreturn sigaltstack "
    "restart_syscall pause exit exit_group "
    // Clocks, and facts about the process and the machine.
    "clock_gettime clock_gettime64 clock_getres clock_nanosleep clock_nanosleep_time64 nanosleep "
    "gettimeofday time times getrusage getrlimit ugetrlimit getpid getppid gettid getuid geteuid "
    "getgid getegid getuid32 geteuid32 getgid32 getegid32 getcpu getrandom getpriority sysinfo "
    "uname";

scmp_arg_cmp argument_is(unsigned index, int value) {
  return {index, SCMP_CMP_EQ, static_cast<scmp_datum_t>(value), 0};
}

scmp_arg_cmp opens_read_only(unsigned index) {
  return {index, SCMP_CMP_MASKED_EQ, O_ACCMODE | O_CREAT | O_TRUNC, O_RDONLY};
}

}  // namespace

int filter_syscalls(bool allows_exec, bool is_under_landlock) {
  const std::unique_ptr<void, void (*)(void*)> filter(::seccomp_init(SCMP_ACT_ERRNO(ENOSYS)),
                                                      ::seccomp_release);
  if (!filter) {
    return ENOMEM;
  }
  int result = ::seccomp_attr_set(filter.get(), SCMP_FLTATR_CTL_TSYNC, 1);
  const auto allow = [&](const char* name, std::initializer_list<scmp_arg_cmp> conditions) {
    const int number = ::seccomp_syscall_resolve_name(name);
    if (result == 0 && number != __NR_SCMP_ERROR) {
      result =
          ::seccomp_rule_add_array(filter.get(), SCMP_ACT_ALLOW, number,
                                   static_cast<unsigned>(conditions.size()), conditions.begin());
    }
  };
  std::istringstream names(harmless_syscalls);
  for (std::string name; names >> name;) {
    allow(name.c_str(), {});
  }
  if (is_under_landlock || allows_exec) {
    allow("open", {opens_read_only(1)});
    allow("openat", {opens_read_only(2)});
  }
  if (!is_under_landlock && allows_exec) {
    allow("seccomp",
          {argument_is(0, SECCOMP_SET_MODE_FILTER), argument_is(1, SECCOMP_FILTER_FLAG_TSYNC)});
  }
  allow("clone", {{0, SCMP_CMP_MASKED_EQ, CLONE_THREAD, CLONE_THREAD}});
  allow("kill", {argument_is(0, ::getpid())});
  allow("tgkill", {argument_is(0, ::getpid())});
  allow("prlimit64", {argument_is(0, 0), argument_is(2, 0)});  // It only reads its own limits.
  for (const int option : {PR_SET_NAME, PR_GET_NAME, PR_CAPBSET_READ}) {
    allow("prctl", {argument_is(0, option)});
  }
  // F_SETOWN would send signals to other processes, and locks and leases would block them.
  for (const int command : {F_DUPFD, F_DUPFD_CLOEXEC, F_GETFD, F_SETFD, F_GETFL, F_SETFL}) {
    allow("fcntl", {argument_is(1, command)});
    allow("fcntl64", {argument_is(1, command)});
  }
  if (allows_exec) {
    allow("execve", {});
  }
  return -(result == 0 ? ::seccomp_load(filter.get()) : result);
}

}  // namespace hearth::sandbox
