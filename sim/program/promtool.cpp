#include "sim/program/promtool.hpp"

#include "sim/program/embedded_files.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <iterator>
#include <optional>
#include <spawn.h>
#include <string>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

namespace hearth::sim {
namespace {

/// promtool can only test rules. This test expects that no critical alert has fired or is pending.
/// If it fails, promtool prints for each alert the second at which it first fired, or -1.
std::string rules_test(const Scrapes& scrapes) {
  const auto step = Scrapes::interval.count();
  const auto end = scrapes.last_time().count();
  return fmt::format(R"(rule_files: [alerts.yml]
evaluation_interval: {0}ms
tests:
  - interval: {0}ms
    input_series: {1}
    promql_expr_test:
      - eval_time: {2}ms
        exp_samples: []
        expr: >-
          min by (alertname) (min_over_time(
            timestamp(ALERTS{{severity="critical",alertstate="firing"}})[{3}ms:{0}ms]))
          or -max by (alertname) (ALERTS{{severity="critical",alertstate="pending"}})
)",
                     step, scrapes.input_series(), end, end + step);
}

/// Returns promtool's exit code, or nothing if it did not run to its end.
std::optional<int> run_promtool(std::string test, const std::string& output) {
  std::array<std::string, 3> words{"promtool", "test", "rules"};
  const std::array<char*, 5> arguments{words[0].data(), words[1].data(), words[2].data(),
                                       test.data(), nullptr};
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  ::posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, output.c_str(), O_WRONLY | O_CREAT,
                                     0600);
  ::posix_spawn_file_actions_adddup2(&actions, STDOUT_FILENO, STDERR_FILENO);
  pid_t child = -1;
  const int error =
      ::posix_spawnp(&child, "promtool", &actions, nullptr, arguments.data(), environ);
  ::posix_spawn_file_actions_destroy(&actions);
  int status = 0;
  if (error != 0 || ::waitpid(child, &status, 0) != child || !WIFEXITED(status)) {
    return std::nullopt;
  }
  return WEXITSTATUS(status);
}

/// Reads `got: {alertname="A"} 1.35E+02, {alertname="B"} -1E+00`.
std::vector<drill::CriticalAlert> alerts_printed(const std::string& output) {
  constexpr std::string_view before = "{alertname=\"";
  constexpr std::string_view after = "\"} ";
  std::vector<drill::CriticalAlert> alerts;
  for (auto at = output.find(before, output.find("got:")); at != std::string::npos;
       at = output.find(before, at)) {
    at += before.size();
    const auto end = output.find(after, at);
    if (end == std::string::npos) {
      return {};
    }
    const auto second = std::llround(std::strtod(&output[end + after.size()], nullptr));
    alerts.push_back({output.substr(at, end - at),
                      second < 0 ? std::nullopt : std::optional(Millis(second * 1000))});
  }
  std::ranges::stable_sort(alerts, {},
                           [](const auto& alert) { return alert.at.value_or(Millis::max()); });
  return alerts;
}

}  // namespace

DrillRun with_alerts(DrillRun run) {
  std::error_code ignored;
  auto folder = (std::filesystem::temp_directory_path(ignored) / "hearth-alerts-XXXXXX").string();
  if (run.scrapes.empty() || ::mkdtemp(folder.data()) == nullptr) {
    return run;
  }
  // promtool would pass a test whose files a full disk has left empty.
  const auto write = [&folder](const char* name, std::string_view text) {
    std::ofstream file(folder + name);
    return (file << text).flush().good();
  };
  const bool is_written = write("/alerts.yml", embedded_file("alerts.yml")) &&
                          write("/test.yml", rules_test(run.scrapes));
  const auto code =
      is_written ? run_promtool(folder + "/test.yml", folder + "/output") : std::nullopt;
  std::ifstream output(folder + "/output");
  auto alerts = alerts_printed({std::istreambuf_iterator<char>(output), {}});
  if (code == 0 || (code == 1 && !alerts.empty())) {
    run.outcome.alerts = std::move(alerts);
  }
  std::filesystem::remove_all(folder, ignored);
  return run;
}

}  // namespace hearth::sim
