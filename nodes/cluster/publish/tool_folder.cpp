#include "nodes/cluster/publish/tool_folder.hpp"

#include "nodes/common/sandbox/child_process.hpp"
#include "nodes/common/sandbox/find_program.hpp"
#include "nodes/common/support/files.hpp"
#include "nodes/common/support/text_file.hpp"

#include <cerrno>
#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

namespace hearth::cli {
namespace {

constexpr std::size_t tool_output_bytes_max = 16U << 20U;

std::vector<std::string> own_environment() {
  std::vector<std::string> variables;
  for (char** variable = environ; *variable != nullptr; ++variable) {
    variables.emplace_back(*variable);
  }
  return variables;
}

}  // namespace

Result<std::string> ToolFolder::run(std::vector<std::string> command,
                                    const std::string& debian_package) const {
  const auto name = command.front();
  command.front() = sandbox::find_program(name);
  if (command.front().empty()) {
    return Error{ErrorCode::not_found,
                 fmt::format("{} is missing: run `sudo apt install {}`", name, debian_package)};
  }
  command.insert(command.begin(), {"/usr/bin/env", "--chdir", folder_.path()});
  constexpr int flags = O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC;
  const UniqueFd output(::open(path("output").c_str(), flags, 0600));
  const UniqueFd errors(::open(path("errors").c_str(), flags, 0600));
  const auto child = output && errors
                         ? sandbox::ChildProcess::spawn(command, {-1, output.get(), errors.get()},
                                                        own_environment())
                         : file_error(errno, folder_.path(), "cannot write in");
  if (!child) {
    return child.error();
  }
  while (!child.value()->exit_status()) {
    pollfd ended{child.value()->descriptor(), POLLIN, 0};
    ::poll(&ended, 1, -1);
  }
  if (child.value()->exit_status() != 0) {
    const auto said = read_trimmed_file(path("errors"), tool_output_bytes_max);
    return Error{ErrorCode::value_invalid, said && !said.value().empty()
                                               ? said.value().substr(said.value().rfind('\n') + 1)
                                               : name + " failed"};
  }
  return read_text_file(path("output"), tool_output_bytes_max);
}

}  // namespace hearth::cli
