#include "nodes/common/sandbox/program_run.hpp"

#include <algorithm>
#include <poll.h>
#include <sys/mman.h>
#include <sys/stat.h>

namespace hearth::sandbox {

std::optional<int> ProgramRun::wait(Millis patience) const {
  pollfd ended{child->descriptor(), POLLIN, 0};
  ::poll(&ended, 1, static_cast<int>(patience.count()));
  return child->exit_status();
}

Result<ProgramRun> run_program(std::vector<std::string> command,
                               std::vector<std::string> environment, int input) {
  UniqueFd output(::memfd_create("output", MFD_CLOEXEC));
  UniqueFd errors(::memfd_create("errors", MFD_CLOEXEC));
  if (!output || !errors) {
    return Error{ErrorCode::overloaded, "cannot capture the output of " + command.front()};
  }
  HEARTH_TRY_VALUE(child,
                   ChildProcess::spawn(std::move(command), {input, output.get(), errors.get()},
                                       std::move(environment)));
  return ProgramRun{std::move(output), std::move(errors), std::move(child)};
}

std::string last_bytes(const UniqueFd& file, std::size_t bytes_max) {
  struct stat status {};
  ::fstat(file.get(), &status);
  std::string text(std::min(static_cast<std::size_t>(status.st_size), bytes_max), '\0');
  const auto count =
      ::pread(file.get(), text.data(), text.size(), status.st_size - std::ssize(text));
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
  return text;
}

std::string last_line(const UniqueFd& file) {
  constexpr std::size_t line_bytes_max = 1024;
  auto text = last_bytes(file, line_bytes_max);
  text.erase(text.find_last_not_of('\n') + 1);
  return text.substr(text.rfind('\n') + 1);
}

std::vector<char*> pointers_to(std::vector<std::string>& words) {
  std::vector<char*> pointers(words.size() + 1, nullptr);
  std::ranges::transform(words, pointers.begin(), [](std::string& word) { return word.data(); });
  return pointers;
}

std::vector<std::string> own_environment() {
  std::vector<std::string> variables;
  for (char** variable = environ; *variable != nullptr; ++variable) {
    variables.emplace_back(*variable);
  }
  return variables;
}

}  // namespace hearth::sandbox
