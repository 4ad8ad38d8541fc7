#include "nodes/cli/lan/lan_command.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/common/support/terminal.hpp"

#include <fmt/format.h>
#include <utility>

namespace hearth::cli {

CLI::App* add_lan_command(CLI::App& parent, Invocation& invocation, const ApiCommand& command,
                          LanRequest request, LanLines (*describe)(const Json&)) {
  const auto action = [ask = std::move(request), describe](
                          const ApiClient& api, const LibraryOptions& options) -> Result<void> {
    if (!options.with_urls) {
      return Error{ErrorCode::unreachable,
                   "this needs a gateway or home that keeps running: start `hearth gateway`, or "
                   "name one with --to"};
    }
    const auto answer = ask(api, options);
    if (!answer) {
      return answer.error();
    }
    if (options.json) {
      fmt::print(options.out, "{}\n", escape_json_controls(answer.value().dump()));
      return {};
    }
    for (const auto& line : describe(answer.value())) {
      fmt::print(options.out, "{}\n", printable(line));
    }
    return {};
  };
  return add_api_command(parent, invocation, command, action);
}

}  // namespace hearth::cli
