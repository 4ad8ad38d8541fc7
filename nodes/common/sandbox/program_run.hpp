#pragma once

#include "messages/base/types.hpp"
#include "nodes/common/sandbox/child_process.hpp"

namespace hearth::sandbox {

/// ProgramRun is a child whose output is captured in memory files. With pipes, a program that
/// leaves a daemon behind, as ssh does with a master connection, would never seem to end.
struct ProgramRun {
  UniqueFd output;
  UniqueFd errors;
  std::unique_ptr<ChildProcess> child;

  /// The child's `exit_status`, after waiting for it for at most `patience`.
  [[nodiscard]] std::optional<int> wait(Millis patience) const;
};

/// Starts `command`, with the errors of `ChildProcess::spawn`. An `input` of -1 is /dev/null.
[[nodiscard]] Result<ProgramRun> run_program(std::vector<std::string> command,
                                             std::vector<std::string> environment, int input = -1);

/// The end of what has been captured in `file`.
[[nodiscard]] std::string last_bytes(const UniqueFd& file, std::size_t bytes_max);
/// Its last line, in which a program that has failed says why.
[[nodiscard]] std::string last_line(const UniqueFd& file);

/// `words` as exec(3) takes them.
[[nodiscard]] std::vector<char*> pointers_to(std::vector<std::string>& words);

[[nodiscard]] std::vector<std::string> own_environment();

}  // namespace hearth::sandbox
