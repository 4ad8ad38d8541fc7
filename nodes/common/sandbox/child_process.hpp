#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <sys/types.h>
#include <vector>

namespace hearth::sandbox {

/// The descriptors that a child inherits. They stay the caller's. -1 stands for /dev/null.
struct ChildStreams {
  int input = -1;
  int output = -1;
  int errors = -1;
  /// They become its descriptors from 3 on. Each must be above the last of those.
  std::vector<int> more = {};
};

/// A `shared` child stays in this process group, and blocks and ignores the signals that we do.
enum class ChildSignals { own, shared };

/// ChildProcess owns a child through a pidfd, so it is safe inside a host program that blocks
/// signals, ignores SIGCHLD or reaps children itself. Use it from one thread at a time.
class ChildProcess {
 public:
  /// `command` starts with a path. The child gets no other descriptors and, unless `signals` are
  /// shared, its own process group and default signal handling. Errors: `not_found` (the program
  /// cannot be run), `overloaded`.
  [[nodiscard]] static Result<std::unique_ptr<ChildProcess>> spawn(
      std::vector<std::string> command, const ChildStreams& streams,
      std::vector<std::string> environment = {}, ChildSignals signals = ChildSignals::own);
  /// Takes over a child that runs `program`. If that fails, the child is killed and reaped.
  [[nodiscard]] static Result<std::unique_ptr<ChildProcess>> adopt(pid_t child,
                                                                   const std::string& program);

  ChildProcess(pid_t pid, UniqueFd descriptor);
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;
  /// Kills and reaps the child. A disk may hang, so 150 ms after the first `kill` it leaves the
  /// waiting to a detached thread.
  ~ChildProcess();

  [[nodiscard]] pid_t pid() const { return pid_; }
  /// It becomes readable when the child has ended.
  [[nodiscard]] int descriptor() const { return descriptor_.get(); }

  void kill();

  /// Nothing while the child runs. Then its exit code, 128 plus the signal that ended it, or zero
  /// if the host program took the status away. It does not block.
  std::optional<int> exit_status();

 private:
  pid_t pid_;
  UniqueFd descriptor_;
  std::optional<int> status_;
  std::optional<std::chrono::steady_clock::time_point> killed_at_;
};

}  // namespace hearth::sandbox
