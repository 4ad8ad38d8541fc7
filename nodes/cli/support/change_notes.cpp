#include "nodes/cli/support/change_notes.hpp"

#include "messages/base/text.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cluster/admin/history_outbox.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/exit_code.hpp"

#include <fmt/format.h>
#include <optional>
#include <utility>

namespace hearth::cli {
namespace {

std::optional<std::filesystem::path> directory_near(const std::filesystem::path& place) {
  const auto whole = absolute_path(place);
  for (const auto& folder : {place, whole ? whole.value().parent_path() : place}) {
    const auto nodes = find_local_nodes(folder);
    for (const auto& node : nodes ? nodes.value() : std::vector<LocalNode>()) {
      if (node.role == "directory") {
        return node.data;
      }
    }
  }
  return std::nullopt;
}

}  // namespace

void add_reason_option(CLI::App& command, std::string& reason) {
  command.add_option("--reason", reason, "Why, in up to 256 bytes, for `hearth cluster history`")
      ->check([](const std::string& text) {
        return text.size() <= directory::reason_bytes_max && is_utf8(text)
                   ? std::string()
                   : fmt::format("give at most {} bytes of UTF-8", directory::reason_bytes_max);
      });
}

void note_change(const std::filesystem::path& place, std::string action, std::string subject,
                 std::string reason) {
  const auto directory = directory_near(place);
  if (!directory) {
    write_stderr(reason.empty() ? "" : "warning: no directory is here to record the reason\n");
    return;
  }
  const auto filed = file_change(*directory, {.action = std::move(action),
                                              .subject = std::move(subject),
                                              .author = author_with(std::move(reason))});
  if (!filed) {
    write_stderr("warning: the history lacks this change: " + filed.error().detail + "\n");
  }
}

}  // namespace hearth::cli
