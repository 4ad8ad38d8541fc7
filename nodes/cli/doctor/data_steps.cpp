#include "nodes/cli/doctor/data_steps.hpp"

#include "nodes/cli/backup/commands.hpp"
#include "nodes/cli/node_status.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/home/backup/damage.hpp"
#include "nodes/home/backup/disk_guard.hpp"
#include "nodes/home/backup/home_files.hpp"
#include "nodes/home/backup/lost_access.hpp"
#include "nodes/home/backup/revocation_file.hpp"
#include "nodes/home/roles/home_folder.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace hearth::cli::doctor {

std::vector<Finding> examine_home_data(const std::string& data) {
  const auto found = home_data_folder(data);
  if (!found || !backup::is_home_folder(found.value())) {
    return {};
  }
  const auto& folder = found.value();
  std::vector<Finding> findings;
  bool is_full = backup::is_disk_full(folder);
  const auto status = node_status(folder);
  for (const auto& [check, message] :
       status ? status.value().problems : std::vector<NodeProblem>()) {
    is_full = is_full || check == "disk";
    if (check == "backup") {
      findings.push_back({"backup", verdict_on(Status::warning, message)});
    }
  }
  if (is_full) {
    findings.push_back({"disk", verdict_on(Status::warning, backup::disk_full_problem)});
  }
  if (const auto warning = backup::copy_warning(folder); !warning.empty()) {
    findings.push_back({"original", verdict_on(Status::warning, warning)});
  }
  if (const auto damage = backup::find_damage(folder)) {
    findings.push_back({"data", {Status::broken, damage->cause, damage->remedy}});
  } else if (const auto lost = backup::lost_access(folder); lost && !lost.value().empty()) {
    findings.push_back({"access",
                        {Status::warning, fmt::format("{}", fmt::join(lost.value(), "; ")),
                         backup::lost_access_remedy}});
  }
  for (const auto& problem : choice_problems(folder)) {
    findings.push_back({"choices", verdict_on(Status::warning, problem)});
  }
  if (is_first_run(folder)) {
    findings.push_back({"setup",
                        {Status::warning,
                         "the first run was never finished, so each start prints a setup link that "
                         "has all the owner's rights",
                         "open that link, or run `hearth open`, and finish the setup"}});
  }
  return findings;
}

}  // namespace hearth::cli::doctor
