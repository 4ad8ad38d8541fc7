#include "nodes/cluster/admin/last_export.hpp"

#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <fmt/format.h>
#include <sstream>

namespace hearth::cli::exports {
namespace {

using health::last_export_file;

constexpr std::size_t export_failure_bytes_max = 2048;

}  // namespace

std::optional<LastExport> read_last_export(const std::filesystem::path& data) {
  const auto bytes = read_file(data / last_export_file, 2 * export_failure_bytes_max);
  if (!bytes) {
    return std::nullopt;
  }
  std::istringstream words(std::string(bytes.value().begin(), bytes.value().end()));
  std::string state;
  std::string when;
  std::string failure;
  std::getline(words >> state >> when >> std::ws, failure);
  const auto time = read_time(when);
  if (!time || (state != "exported" && state != "tried")) {
    return std::nullopt;
  }
  return LastExport{*time, state == "exported", printable(failure)};
}

Result<void> record_export(const std::filesystem::path& data, WallTime time,
                           const Result<void>& outcome) {
  LastExport last{time, true};
  if (!outcome) {
    last = read_last_export(data).value_or(LastExport{time, false});
    const auto& [code, detail] = outcome.error();
    last.failure = printable(detail.empty() ? name_of(code) : std::string_view(detail));
  }
  return write_file(
      data / last_export_file,
      fmt::format("{} {}\n{}\n", last.has_succeeded ? "exported" : "tried", time_text(last.time),
                  last.failure.substr(0, export_failure_bytes_max)),
      0644);
}

}  // namespace hearth::cli::exports
