#include "nodes/home/roles/new_program.hpp"

#include "messages/base/user_folders.hpp"
#include "nodes/common/sandbox/program_run.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/setup/held_input.hpp"

#include <cerrno>
#include <chrono>
#include <csignal>
#include <sys/mman.h>
#include <unistd.h>
#include <utility>

namespace hearth::cli {
namespace {

/// A new release may migrate a large library on a slow disk before it serves.
constexpr Millis trial_patience = std::chrono::minutes(10);
constexpr Millis trial_stop_patience{30'000};
constexpr Millis trial_check_period{50};
constexpr const char* upgraded_variable = "HEARTH_UPGRADED";

std::vector<std::string> upgraded_environment() {
  auto variables = sandbox::own_environment();
  if (!is_upgraded_process()) {
    variables.push_back(std::string(upgraded_variable) + "=1");
  }
  return variables;
}

Result<void> try_program(std::vector<std::string> command, StopSource& stop) {
  // Its standard input is the one descriptor that it inherits and has no other use for.
  const UniqueFd ready(::memfd_create("ready", MFD_CLOEXEC));
  command.insert(command.end(), {"--ready-fd", "0"});
  HEARTH_TRY_VALUE(trial,
                   sandbox::run_program(std::move(command), upgraded_environment(), ready.get()));
  const auto deadline = steady_now() + trial_patience;
  while (sandbox::last_bytes(ready, 1).empty()) {
    if (const auto status = trial.child->exit_status()) {
      return Error{ErrorCode::not_found, "exit status " + std::to_string(*status) + "; " +
                                             printable(sandbox::last_line(trial.errors))};
    }
    if (stop.wait(trial_check_period)) {
      return Error{ErrorCode::stopping, "the home was stopped"};
    }
    if (steady_now() > deadline) {
      return Error{ErrorCode::timed_out, "it did not serve within ten minutes"};
    }
  }
  ::kill(trial.child->pid(), SIGTERM);
  static_cast<void>(trial.wait(trial_stop_patience));
  return {};
}

}  // namespace

bool is_upgraded_process() {
  return !process_variable(upgraded_variable).empty();
}

Error become_new_program(const std::filesystem::path& program, const HomeOptions& options,
                         StopSource& stop) {
  // The original arguments would join again, or undo what the app has changed since.
  std::vector<std::string> command{program, "home"};
  command.insert(command.end(), options.service_flags.begin(), options.service_flags.end());
  if (options.node.is_standalone) {
    command.emplace_back("--standalone");
  }
  HEARTH_TRY(try_program(command, stop));
  ::close_range(STDERR_FILENO + 1, ~0U, CLOSE_RANGE_CLOEXEC);
  setup::pass_on_held_inputs(command);
  auto environment = upgraded_environment();
  ::execve(program.c_str(), sandbox::pointers_to(command).data(),
           sandbox::pointers_to(environment).data());
  return file_error(errno, program, "cannot run");
}

}  // namespace hearth::cli
