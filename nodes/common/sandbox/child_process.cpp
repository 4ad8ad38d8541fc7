#include "nodes/common/sandbox/child_process.hpp"

#include "nodes/common/sandbox/program_run.hpp"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <spawn.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <system_error>
#include <tuple>
#include <unistd.h>
#include <utility>

namespace hearth::sandbox {

namespace {

constexpr std::chrono::milliseconds reaping_max{150};

bool redirect(posix_spawn_file_actions_t& actions, int from, int to) {
  return (from < 0 ? ::posix_spawn_file_actions_addopen(&actions, to, "/dev/null", O_RDWR, 0)
                   : ::posix_spawn_file_actions_adddup2(&actions, from, to)) == 0;
}

/// Returns an error number, or zero.
int start_child(pid_t& pid, char* const* command, const ChildStreams& streams,
                char* const* environment, ChildSignals handling) {
  posix_spawnattr_t attributes;
  ::posix_spawnattr_init(&attributes);
  sigset_t signals;
  ::sigemptyset(&signals);
  ::posix_spawnattr_setsigmask(&attributes, &signals);
  ::sigfillset(&signals);
  ::posix_spawnattr_setsigdefault(&attributes, &signals);
  if (handling == ChildSignals::own) {
    ::posix_spawnattr_setflags(
        &attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETPGROUP);
  }
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  int next = STDERR_FILENO + 1;
  const bool is_ready =
      redirect(actions, streams.input, STDIN_FILENO) &&
      redirect(actions, streams.output, STDOUT_FILENO) &&
      redirect(actions, streams.errors, STDERR_FILENO) &&
      std::ranges::all_of(streams.more, [&](int fd) { return redirect(actions, fd, next++); }) &&
      ::posix_spawn_file_actions_addclosefrom_np(&actions, next) == 0;
  const int failure =
      is_ready ? ::posix_spawn(&pid, command[0], &actions, &attributes, command, environment)
               : ENOMEM;
  ::posix_spawn_file_actions_destroy(&actions);
  ::posix_spawnattr_destroy(&attributes);
  return failure;
}

Error spawn_error(const std::string& program, int number) {
  const bool is_missing = number == ENOENT || number == EACCES || number == ENOEXEC;
  return {is_missing ? ErrorCode::not_found : ErrorCode::overloaded,
          "cannot start " + program + ": " + std::generic_category().message(number)};
}

void* reap_owned(void* descriptor) {
  const std::unique_ptr<UniqueFd> child(static_cast<UniqueFd*>(descriptor));
  siginfo_t info{};
  ::waitid(P_PIDFD, static_cast<id_t>(child->get()), &info, WEXITED);
  return nullptr;
}

/// Leaves a thread waiting for the child. If none can be started, the child stays a zombie.
void reap_in_background(UniqueFd child) {
  pthread_attr_t attributes;
  ::pthread_attr_init(&attributes);
  ::pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED);
  sigset_t all;
  ::sigfillset(&all);
  ::pthread_attr_setsigmask_np(&attributes, &all);  // It must not take the host's signals.
  auto owned = std::make_unique<UniqueFd>(std::move(child));
  if (pthread_t thread{}; ::pthread_create(&thread, &attributes, &reap_owned, owned.get()) == 0) {
    std::ignore = owned.release();
  }
  ::pthread_attr_destroy(&attributes);
}

}  // namespace

Result<std::unique_ptr<ChildProcess>> ChildProcess::spawn(std::vector<std::string> command,
                                                          const ChildStreams& streams,
                                                          std::vector<std::string> environment,
                                                          ChildSignals signals) {
  pid_t child = -1;
  const int failure = start_child(child, pointers_to(command).data(), streams,
                                  pointers_to(environment).data(), signals);
  return failure == 0 ? adopt(child, command.front()) : spawn_error(command.front(), failure);
}

Result<std::unique_ptr<ChildProcess>> ChildProcess::adopt(pid_t child, const std::string& program) {
  UniqueFd handle(static_cast<int>(::syscall(SYS_pidfd_open, child, 0)));
  if (!handle) {
    const int number = errno;
    if (number != ESRCH) {
      ::kill(child, SIGKILL);
      ::waitpid(child, nullptr, 0);
    }
    return spawn_error(program, number);
  }
  return std::make_unique<ChildProcess>(child, std::move(handle));
}

ChildProcess::ChildProcess(pid_t pid, UniqueFd descriptor)
    : pid_(pid), descriptor_(std::move(descriptor)) {}

ChildProcess::~ChildProcess() {
  kill();
  while (!exit_status()) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(
        *killed_at_ + reaping_max - std::chrono::steady_clock::now());
    if (left.count() <= 0) {
      reap_in_background(std::move(descriptor_));
      return;
    }
    pollfd ended{descriptor_.get(), POLLIN, 0};
    ::poll(&ended, 1, static_cast<int>(left.count()));
  }
}

void ChildProcess::kill() {
  if (!killed_at_) {
    killed_at_ = std::chrono::steady_clock::now();
    ::syscall(SYS_pidfd_send_signal, descriptor_.get(), SIGKILL, nullptr, 0);
  }
}

std::optional<int> ChildProcess::exit_status() {
  if (status_) {
    return status_;
  }
  siginfo_t info{};
  if (::waitid(P_PIDFD, static_cast<id_t>(descriptor_.get()), &info, WEXITED | WNOHANG) != 0) {
    status_ = 0;
  } else if (info.si_pid != 0) {
    status_ = info.si_code == CLD_EXITED ? info.si_status : 128 + info.si_status;
  }
  return status_;
}

}  // namespace hearth::sandbox
