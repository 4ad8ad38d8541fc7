#include "nodes/cluster/publish/tool_folder.hpp"

#include "nodes/common/sandbox/find_program.hpp"
#include "nodes/common/sandbox/program_run.hpp"

#include <fmt/format.h>

namespace hearth::cli {
namespace {

constexpr std::size_t tool_output_bytes_max = 16U << 20U;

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
  HEARTH_TRY_VALUE(tool, sandbox::run_program(std::move(command), sandbox::own_environment()));
  while (!tool.wait(Millis{1000})) {
  }
  if (tool.child->exit_status() != 0) {
    auto said = sandbox::last_bytes(tool.errors, tool_output_bytes_max);
    said.erase(said.find_last_not_of(" \t\r\n") + 1);
    said.erase(0, said.find_first_not_of(" \t\r\n"));
    return Error{ErrorCode::value_invalid,
                 said.empty() ? name + " failed" : said.substr(said.rfind('\n') + 1)};
  }
  auto output = sandbox::last_bytes(tool.output, tool_output_bytes_max + 1);
  if (output.size() > tool_output_bytes_max) {
    return Error{ErrorCode::value_invalid, name + " printed more than 16 MiB"};
  }
  return output;
}

}  // namespace hearth::cli
