#include "nodes/cluster/admin/last_export.hpp"

#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <fmt/format.h>
#include <sstream>

namespace hearth::cli::exports {
namespace {

constexpr const char* last_export_file = "last_export";
constexpr std::size_t export_failure_bytes_max = 2048;

std::string export_age_text(const LastExport& last) {
  return (last.has_succeeded ? "this server's newest export is from "
                             : "no export of this server has succeeded since ") +
         time_text(last.time);
}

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

std::optional<std::string> export_finding(const std::optional<LastExport>& last, WallTime now) {
  if (!last || now - last->time <= export_overdue_after) {
    return std::nullopt;
  }
  return fmt::format(
      "{}: check the timer that runs `hearth cluster export`, or delete the file {} in the "
      "directory's folder if this server should no longer export",
      export_age_text(*last), last_export_file);
}

std::vector<std::string> export_warnings(const std::optional<LastExport>& last, WallTime now) {
  if (!last) {
    return {
        "this server has not exported the accounts: unless another one does, run `hearth cluster "
        "export` from a timer (docs/operating/backup.md), so that they survive the loss of all "
        "servers"};
  }
  std::vector<std::string> warnings;
  if (!last->failure.empty()) {
    warnings.push_back("the last export failed: " + last->failure);
  }
  if (now - last->time > export_late_after && !export_finding(last, now)) {
    warnings.push_back(export_age_text(*last) +
                       ": check the timer that runs `hearth cluster export`");
  }
  return warnings;
}

}  // namespace hearth::cli::exports
