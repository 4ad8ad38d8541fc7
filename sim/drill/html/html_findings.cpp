// The parts of a report that show what the operator would have seen.

#include "actors/health/alerts.hpp"
#include "sim/drill/embedded_files.hpp"
#include "sim/drill/html/html_charts.hpp"
#include "sim/drill/html/html_text.hpp"
#include "sim/drill/json/findings_json.hpp"
#include "sim/drill/summary.hpp"
#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>
#include <set>

namespace hearth::drill {
namespace {

constexpr std::size_t finding_rows_max = 100;
/// Further rows are folded away, or they would be half of a large drill's page.
constexpr std::size_t finding_rows_open = 12;

}  // namespace

std::string alert_anchor(health::Check check) {
  const auto alert = health::info_of(check).alert;
  return alert.empty() ? R"(<span class="soft">no runbook</span>)"
                       : fmt::format(R"(<a href="#{0}">{0}</a>)", alert);
}

std::string findings_part(const RunOutcome& run) {
  const auto findings = run.findings.value_or(std::vector<Finding>{});
  std::vector<std::vector<std::string>> rows;
  std::set<std::string_view> alerts;
  for (const auto& finding : findings) {
    alerts.insert(health::info_of(finding.check).alert);
    rows.push_back({spoken(finding.begin), spoken(finding.end),
                    "<span>" + prose(finding.line()) + "</span>", alert_anchor(finding.check)});
  }
  const auto raised = run.alerts.value_or(std::vector<CriticalAlert>{});
  for (const auto& alert : raised) {
    alerts.insert(alert.name);
  }
  if (rows.empty()) {
    return {};
  }
  rows.resize(std::min(rows.size(), finding_rows_max));
  const bool is_complete = rows.size() == findings.size();
  std::string folded;
  if (rows.size() > finding_rows_open) {
    const decltype(rows) later(rows.begin() + finding_rows_open, rows.end());
    folded = fmt::format("<details><summary>{} later findings</summary>{}</details>", later.size(),
                         table({"from", "until", "finding", "runbook"}, later));
    rows.resize(finding_rows_open);
  }
  std::string runbooks;
  alerts.erase("");
  for (const auto alert : alerts) {
    runbooks += fmt::format(R"(<p id="{}"><b>{}</b><br>{}</p>)", alert, runbook_link(alert),
                            prose(health::runbook_of(alert)));
  }
  return section(
      "What the operator would have seen",
      is_complete ? "" : "These are the first findings. All are in the JSON.",
      fmt::format(
          R"(<div class="stack">{}<section class="card"><h3>Runbooks</h3>{}</section></div>)",
          table({"from", "until", "finding", "runbook"}, rows) + folded, runbooks));
}

std::string cluster_part(const Report& report) {
  const auto& run = report.worst_run();
  if (run.server_samples.empty()) {
    return {};
  }
  const Json data{{"regions", report.input.drill.topology.regions},
                  {"samples", samples_json(run.server_samples)}};
  const auto seconds = [](Millis time) { return (time.count() + 999) / 1000; };
  const auto first = run.faults.empty() ? Millis{0} : run.faults.front().begin;
  return section(
      fmt::format("The cluster in seed {}", run.seed), "Move the slider through the drill's time.",
      fmt::format(
          R"(<section class="card"><label class="slider">Time <input id="time" type="range")"
          R"( min="0" max="{}" value="{}"><output></output></label>)"
          R"(<div id="cluster" data-run="{}"></div></section><script>{}{}</script>)",
          seconds(duration_of(report.input.drill)),
          seconds(first + detection_time(run).value_or(Millis{0})), escaped(input::dump_json(data)),
          embedded_file("picture.js"), embedded_file("slider.js")));
}

}  // namespace hearth::drill
