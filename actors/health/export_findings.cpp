#include "actors/health/export_findings.hpp"

#include "messages/base/time_text.hpp"

#include <fmt/format.h>

namespace hearth::health {
namespace {

std::string export_age_text(const LastExport& last) {
  return (last.has_succeeded ? "this server's newest export is from "
                             : "no export of this server has succeeded since ") +
         time_text(last.time);
}

}  // namespace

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

}  // namespace hearth::health
