#include "nodes/cli/doctor/doctor_command.hpp"

#include "nodes/cli/doctor/data_steps.hpp"
#include "nodes/cli/doctor/machine_steps.hpp"
#include "nodes/cli/doctor/media_steps.hpp"
#include "nodes/cli/doctor/network_steps.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <CLI/CLI.hpp>
#include <array>
#include <fmt/format.h>
#include <functional>
#include <memory>
#include <vector>

namespace hearth::cli {
namespace {

struct DoctorFlags {
  std::string data;
  std::string home;
  bool json = false;
};

struct DoctorStep {
  const char* name;
  std::function<doctor::Verdict()> examine;
};

/// Takes the steps up to the first broken one. Text is printed as they end, because some wait.
ExitCode walk_steps(const std::vector<DoctorStep>& steps, bool json) {
  constexpr std::array status_names{"ok", "skipped", "warning", "broken"};
  std::vector<std::string> taken;
  std::string broken;
  auto code = ExitCode::ok;
  for (const auto& step : steps) {
    const auto [status, detail, remedy] = step.examine();
    if (status == doctor::Status::skipped && detail.empty()) {
      continue;
    }
    const auto* word = status_names.at(static_cast<std::size_t>(status));
    taken.push_back(json_object({{"step", json_text(step.name)},
                                 {"status", json_text(word)},
                                 {"detail", json_text(detail)},
                                 {"remedy", json_text_or_null(remedy)}}));
    if (!json) {
      fmt::print("{:<8} {:<11} {}\n", word, step.name, printable(detail));
      fmt::print("{}",
                 remedy.empty() ? "" : fmt::format("{:<21}Remedy: {}\n", "", printable(remedy)));
      static_cast<void>(flush_stdout());
    }
    code = status == doctor::Status::warning ? ExitCode::degraded : code;
    if (status == doctor::Status::broken) {
      broken = step.name;
      code = ExitCode::failed;
      break;
    }
  }
  if (json) {
    fmt::print("{}\n", json_object({{"healthy", json_bool(code == ExitCode::ok)},
                                    {"broken", json_text_or_null(broken)},
                                    {"steps", json_array(taken)}}));
  }
  return code;
}

ExitCode run_doctor(const DoctorFlags& flags) {
  doctor::MachineSteps machine;
  doctor::NetworkSteps network;
  doctor::MediaSteps media(machine);
  const auto joined = machine.joined(flags.data);
  std::vector<DoctorStep> steps{{"joined", [&] { return doctor::Verdict(joined); }}};
  const auto* home = machine.find("home");
  auto findings = doctor::examine_home_data(home != nullptr ? home->data.string() : flags.data);
  // They come first, because damage can break any later step.
  for (auto finding = findings.rbegin(); finding != findings.rend(); ++finding) {
    steps.insert(steps.begin(), {finding->step, [verdict = finding->verdict] { return verdict; }});
  }
  if (const auto kernel = machine.kernel()) {
    steps.insert(steps.begin(), {"kernel", [verdict = *kernel] { return verdict; }});
  }
  if (!machine.is_standalone()) {
    steps.insert(steps.end(), {{"node-list", [&] { return machine.node_list(); }},
                               {"server", [&] { return machine.server(); }},
                               {"dns", [&] { return network.dns(machine.list()); }},
                               {"ports", [&] { return network.ports(); }},
                               {"clock", [&] { return network.clock(machine.list()); }},
                               {"directory", [&] { return network.directory(); }},
                               {"cluster", [&] { return machine.cluster(); }},
                               {"account", [&] { return media.standing(); }},
                               {"device", [&] { return media.device(); }},
                               {"gateway", [&] { return media.gateway(); }}});
  }
  steps.insert(steps.end(), {{"home", [&] { return media.home(flags.home); }},
                             {"folders", [&] { return media.reported("folders"); }},
                             {"backup-disk", [&] { return media.reported("backup-disk"); }},
                             {"address", [&] { return media.address(); }},
                             {"network", [&] { return media.reported("network"); }},
                             {"dlna", [&] { return media.reported("dlna"); }},
                             {"dlna-folders", [&] { return media.reported("dlna-folders"); }},
                             {"conversion", [&] { return media.reported("conversion"); }},
                             {"listing", [&] { return media.listing(); }},
                             {"first-byte", [&] { return media.first_byte(); }},
                             {"converter", [&] { return media.conversion(); }}});
  for (const auto* check : {"replaced", "upgrade", "removed", "sleep"}) {
    steps.push_back({check, [&media, check] { return media.reported(check); }});
  }
  if (!machine.is_standalone()) {
    steps.push_back({"browsers", [&] { return media.browsers(); }});
  }
  return walk_steps(steps, flags.json);
}

}  // namespace

void add_doctor_command(CLI::App& app, Invocation& invocation) {
  auto* command = app.add_subcommand(
      "doctor",
      "Test each step from this machine to a byte of media, and name the first broken one");
  const auto flags = std::make_shared<DoctorFlags>();
  command->add_option(
      "--data", flags->data,
      "Data folder to examine [those of your running processes, and the usual ones]");
  command->add_option("--home", flags->home, "Id or name of a home, or NAME@ACCOUNT");
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback(
      [flags, &invocation] { invocation.exit_code = static_cast<int>(run_doctor(*flags)); });
}

}  // namespace hearth::cli
