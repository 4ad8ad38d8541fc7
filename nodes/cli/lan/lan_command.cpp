#include "nodes/cli/lan/lan_command.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>
#include <utility>

namespace hearth::cli {

void print_answer(std::FILE* out, const Json& answer, LanLines (*describe)(const Json&)) {
  if (describe == nullptr) {
    fmt::print(out, "{}\n", escape_json_controls(input::dump_json(answer)));
    return;
  }
  for (const auto& line : describe(answer)) {
    fmt::print(out, "{}\n", printable(line));
  }
}

CLI::App* add_lan_command(CLI::App& parent, Invocation& invocation, const ApiCommand& command,
                          LanRequest request, LanLines (*describe)(const Json&)) {
  const auto action = [ask = std::move(request), describe](
                          const ApiClient& api, const LibraryOptions& options) -> Result<void> {
    if (!options.with_urls) {
      return Error{ErrorCode::unreachable,
                   "this needs a gateway or home that keeps running: start `hearth gateway`, or "
                   "name one with --to"};
    }
    HEARTH_TRY_VALUE(answer, ask(api, options));
    print_answer(options.out, answer, options.json ? nullptr : describe);
    return {};
  };
  auto lasting = command;
  lasting.needs_running = true;
  return add_api_command(parent, invocation, lasting, action);
}

}  // namespace hearth::cli
