#include "nodes/cli/library/open_command.hpp"

#include "messages/base/text.hpp"
#include "nodes/cli/library/browser.hpp"
#include "nodes/common/client/api_client.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <fmt/format.h>
#include <string>

namespace hearth::cli {

Result<void> open_page(const Connection& connection, const OpenOptions& options,
                       const Environment& environment) {
  // This checks address and token, and needs no home or directory.
  HEARTH_TRY(ApiClient{connection}.get("/openapi.json"));
  const auto link = fmt::format("{}/login?token={}{}", connection.gateway,
                                percent_encoded(connection.token), options.fragment);
  bool opened = false;
  if (!options.no_browser) {
    const auto started = open_in_browser(link, environment);
    opened = started.ok();
    if (!opened) {
      write_stderr(fmt::format(
          "No browser was started ({}). {}\n", printable(started.error().detail),
          options.is_quiet ? "`hearth open` prints the link." : "Open the link yourself."));
    }
  }
  if (options.is_quiet) {
    return {};
  }
  fmt::print("{}\n", options.json
                         ? json_object({{"url", json_text(link)}, {"opened", json_bool(opened)}})
                         : printable(link));
  return {};
}

}  // namespace hearth::cli
