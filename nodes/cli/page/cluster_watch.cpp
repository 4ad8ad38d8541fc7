#include "nodes/cli/page/cluster_watch.hpp"

#include "actors/health/alerts.hpp"
#include "nodes/cluster/admin/service_findings.hpp"
#include "nodes/cluster/roles/server_overview.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "storage/input/bounded_json.hpp"

#include <poll.h>
#include <utility>

namespace hearth::cli {
namespace {

/// Each check asks every directory about every group.
constexpr int check_pause_ms = 700;
/// A probe dials every server, so it is repeated sooner only if the directory's findings change.
constexpr Millis cluster_probe_period{30'000};
/// Longer than the slowest check takes. Older findings are those of a page that was closed.
constexpr Millis findings_life{30'000};

/// The checks `super_peers` and `replicas` have only the general runbook, but a server that is down
/// fails both, and has better ones.
std::string_view runbook_for(const health::Finding& finding) {
  using health::Check;
  const auto says = [&finding](const char* words) {
    return finding.text.find(words) != std::string::npos;
  };
  if (finding.check == Check::super_peers || finding.check == Check::replicas) {
    if (says(" does not answer: ")) {
      return health::info_of(Check::up).alert;
    }
    if (says(": 0 more may fail")) {
      return "HearthNoSpareDirectory";
    }
  }
  return health::info_of(finding.check).alert;
}

Json finding_json(const health::Finding& finding, const seal::NodeList& nodes) {
  const auto alert = runbook_for(finding);
  return {{"text", with_hosts(finding.text, nodes)},
          {"alert", alert},
          {"runbook", health::runbook_of(alert)}};
}

}  // namespace

Json ClusterWatch::look() {
  auto answer = ask_server_overview(directories_[asked_]);
  // If none answers, the round ends where it began, so that the error stays the same.
  for (std::size_t tried = 0; !answer && tried < directories_.size(); ++tried) {
    asked_ = (asked_ + 1) % directories_.size();
    answer = ask_server_overview(directories_[asked_]);
  }
  if (!answer) {
    return {{"error",
             "No directory on this machine answers. Start one (" + answer.error().detail + ")."}};
  }
  auto shown = input::json_or_null<Json>(answer.value());
  const std::lock_guard lock(mutex_);
  is_wanted_ = true;
  if (shown.is_object() && steady_now() < checked_at_ + findings_life) {
    shown.update(checked_);
  }
  return shown;
}

void ClusterWatch::run() {
  while (true) {
    ::poll(nullptr, 0, check_pause_ms);
    std::unique_lock lock(mutex_);
    if (std::exchange(is_wanted_, false)) {
      lock.unlock();
      auto checked = check();
      lock.lock();
      // After a failure, the next `look` turns to another directory, or says why it cannot.
      checked_ = checked ? std::move(checked.value()) : Json::object();
      checked_at_ = steady_now();
    }
  }
}

Result<Json> ClusterWatch::check() {
  HEARTH_TRY_VALUE(client, ClusterClient::find(directories_[asked_]));
  HEARTH_TRY_VALUE(surveys, client.survey_all());
  HEARTH_TRY_VALUE(found, ClusterCheck::ask_directory(client));
  health::ClusterHealth groups;
  for (const auto& survey : surveys) {
    groups.push_back(replication::health_of(survey));
  }
  // A probe waits 4 s for a server that is down, so the news of that is published first.
  const auto problems = found.problems.size();
  if (std::exchange(problems_at_probe_, problems) != problems) {
    probe_due_ = {};
  } else if (steady_now() >= probe_due_) {
    probed_ = ClusterCheck::probe(client, problems == 0);
    probe_due_ = steady_now() + cluster_probe_period;
  }
  found.add(probed_);
  auto findings = Json::array();
  for (const auto& part : {health::group_findings(groups), found.problems}) {
    for (const auto& finding : part) {
      findings.push_back(finding_json(finding, probed_.nodes));
    }
  }
  for (auto& warning : found.warnings) {
    warning = with_hosts(warning, probed_.nodes);
  }
  return Json{{"findings", std::move(findings)}, {"warnings", found.warnings}};
}

}  // namespace hearth::cli
