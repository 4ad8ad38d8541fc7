// hearth-drill: rehearses disasters on virtual time. docs/drills/README.md teaches it.

#include "messages/base/invariant.hpp"
#include "nodes/cli/drill/init_command.hpp"
#include "nodes/cli/drill/live.hpp"
#include "nodes/common/support/program/version.hpp"
#include "sim/program/check_command.hpp"
#include "sim/program/drill_commands.hpp"
#include "sim/program/worker.hpp"

#include <CLI/CLI.hpp>
#include <array>
#include <charconv>
#include <csignal>
#include <fmt/format.h>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::sim {
namespace {

constexpr std::uint64_t seeds_max = 1'000'000;
constexpr std::uint64_t seed_max = std::uint64_t{1} << 53U;  // What any reader of JSON can hold.
constexpr std::uint64_t seconds_max = 10'000'000;

std::optional<std::uint64_t> number_from(std::string_view text) {
  std::uint64_t number = 0;
  const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), number);
  return failure == std::errc{} && end == text.data() + text.size() ? std::optional(number)
                                                                    : std::nullopt;
}

/// "N" is 1 to N, "A..B" is that.
std::optional<SeedRange> seeds_from(const std::string& text) {
  const auto dots = text.find("..");
  const auto first = dots == std::string::npos
                         ? std::optional<std::uint64_t>(1)
                         : number_from(std::string_view(text).substr(0, dots));
  const auto last =
      number_from(std::string_view(text).substr(dots == std::string::npos ? 0 : dots + 2));
  if (!first || !last || *first == 0 || *last < *first || *last > seed_max ||
      *last - *first >= seeds_max) {
    return std::nullopt;
  }
  return SeedRange{*first, *last};
}

/// Left behind by the command that was parsed; called afterwards.
using Chosen = std::function<int()>;

template <class Settings>
void on(CLI::App* command, Chosen& chosen, Settings settings,
        DrillExit (*run)(const std::decay_t<decltype(*settings)>&)) {
  command->callback([&chosen, settings, run] {
    chosen = [settings, run] { return static_cast<int>(run(*settings)); };
  });
}

template <class Settings>
void add_inputs(CLI::App* command, Settings& settings) {
  command->add_option("drill", settings.drill, "A name of the list, or a file")->required();
  command->add_option("--profile", settings.profile,
                      "Service times that `calibrate` measured (default: built in)");
  command->add_flag("--control", settings.control,
                    "Play the drill's negative control, which should fail");
}

template <class Settings>
void add_seed(CLI::App* command, Settings& settings) {
  command
      ->add_option_function<std::string>(
          "--seed", [&settings](const std::string& text) { settings.seed = *number_from(text); },
          "Of the run (default: 1)")
      ->check([](const std::string& text) {
        const auto seed = number_from(text);
        return seed && *seed > 0 && *seed <= seed_max
                   ? std::string{}
                   : fmt::format("\"{}\": give a number from 1 to {}", text, seed_max);
      });
}

template <class Settings>
void add_seeds(CLI::App* command, const std::shared_ptr<Settings>& settings, const char* says) {
  command
      ->add_option_function<std::string>(
          "--seeds", [settings](const std::string& text) { settings->seeds = *seeds_from(text); },
          says)
      ->check([](const std::string& text) {
        return seeds_from(text)
                   ? std::string{}
                   : fmt::format(
                         "\"{}\": give N, or A..B with A from 1 and B to {}; at most {} seeds",
                         text, seed_max, seeds_max);
      });
}

/// `take` gets at most `most` values.
CLI::Option* add_vary(CLI::App* command, std::size_t most, const char* says,
                      const std::function<void(std::vector<drill::Variation>)>& take) {
  const auto read = [take](const std::string& text) { take(drill::variations_from(text).value()); };
  return command->add_option_function<std::string>("--vary", read, says)
      ->type_name("KEY=VALUES")
      ->excludes("--control")
      ->check([most](const std::string& text) {
        const auto all = drill::variations_from(text);
        if (!all) {
          return all.error().detail;
        }
        return all.value().size() > most ? std::string("this command takes one value") : "";
      });
}

void add_variation(CLI::App* command, drill::Variation& variation) {
  add_vary(command, 1, "Give one key of the drill another value, as `run --vary` did",
           [&variation](const auto& all) { variation = all.front(); });
}

template <class Settings>
void add_jobs(CLI::App* command, Settings& settings) {
  command->add_option("--jobs", settings.jobs, "Runs at a time, each in a process (default: 2)")
      ->check(CLI::Range(1, 1024));
}

void add_list(CLI::App& app, Chosen& chosen) {
  auto* list = app.add_subcommand("list", "All drills, and what those that cannot run wait for");
  auto json = std::make_shared<bool>(false);
  list->add_flag("--json", *json, "As JSON");
  list->callback(
      [&chosen, json] { chosen = [json] { return static_cast<int>(list_drills(*json)); }; });
}

void add_init(CLI::App& app, Chosen& chosen) {
  auto* init = app.add_subcommand(
      "init", "On a server: write drills and an inventory with the running cluster's topology");
  auto settings = std::make_shared<InitSettings>();
  init->add_option("--data", settings->data,
                   "Data folder of a directory or server (default: one of yours that runs)");
  init->add_option("-o,--output", settings->output, "A folder (default: this one)");
  on(init, chosen, settings, init_drills);
}

void add_check(CLI::App& app, Chosen& chosen) {
  auto* check = app.add_subcommand("check", "Validate drills without running them");
  auto settings = std::make_shared<CheckSettings>();
  check->add_option("drill", settings->drills, "Names of the list, or files")->required();
  check->add_flag("--json", settings->json, "The result as JSON");
  auto observe = std::make_shared<bool>(false);
  auto* live = check->add_option_function<std::string>(
      "--on",
      [&also = settings->also, observe](const std::string& cluster) {
        also = [cluster, observe](const drill::Drill& drill) {
          return check_on(cluster, drill, *observe);
        };
      },
      "Also check that they fit this inventory, or the data folder of `hearth up --drills`");
  check->add_flag("--observe", *observe, "Check them for `run --observe`")->needs(live);
  on(check, chosen, settings, check_drills);
}

void add_run(CLI::App& app, Chosen& chosen) {
  auto* run = app.add_subcommand("run", "Play a drill with many seeds");
  auto settings = std::make_shared<RunSettings>();
  add_inputs(run, *settings);
  add_seeds(run, settings,
            "N for 1 to N, or A..B (default: as the drill says; of the usual 100, those that begin "
            "within a minute)");
  add_jobs(run, *settings);
  run->add_option("--report", settings->report, "Write report.json and report.html to this folder");
  run->add_flag("--check-determinism", settings->check_determinism,
                "Play every seed twice and tell where the runs part");
  run->add_flag("--alerts", settings->alerts, "Let promtool say which critical alerts fire");
  run->add_flag("--json", settings->json, "The report as JSON");
  auto* live = run->add_option(
      "--on", settings->on,
      "Then play it on a running cluster, and measure: an inventory file, or the data folder of "
      "`hearth up --drills` (seeds to predict from: at most 10 by default)");
  live->excludes("--control");
  add_vary(run, SIZE_MAX,
           "Play the same seeds (default: 5) with each value of a key, such as "
           "topology.super_peers_per_region=1..4 or method.1.for=10s,30s",
           [settings](auto all) { settings->variations = std::move(all); })
      ->excludes(live);
  run->add_flag("--yes", settings->yes, "Break the cluster of `hearth up` without being asked");
  run->add_option("--confirm", settings->confirm,
                  "The name of the inventory's cluster, instead of typing it")
      ->needs(live);
  run->add_flag("--observe", settings->observe,
                "Inject nothing: measure while you cause the fault yourself")
      ->needs(live);
  on(run, chosen, settings, run_drills);
}

void add_swarm(CLI::App& app, Chosen& chosen) {
  auto* swarm = app.add_subcommand("swarm", "Play a drill of its own for every seed");
  auto settings = std::make_shared<SwarmSettings>();
  add_seeds(swarm, settings, "N for 1 to N, or A..B (default: 1 to a million)");
  add_jobs(swarm, *settings);
  swarm->add_option("--seconds", settings->seconds, "Begin no seed after so much real time")
      ->check(CLI::Range(std::uint64_t{1}, seconds_max));
  swarm->add_flag("--json", settings->json, "The summary as JSON");
  on(swarm, chosen, settings, run_swarm);
}

void add_replay(CLI::App& app, Chosen& chosen) {
  auto* replay = app.add_subcommand("replay", "Print what happens in one run, a line an event");
  auto settings = std::make_shared<ReplaySettings>();
  add_inputs(replay, *settings);
  add_seed(replay, *settings);
  add_variation(replay, settings->variation);
  replay->add_option("--node", settings->node,
                     "Only of these nodes: \"home/3\", \"home\", \"eu\", \"world\" (faults)");
  replay->add_option("--kind", settings->kind, "Only events whose kind contains this");
  replay
      ->add_flag("--short", settings->is_short,
                 "Only faults, findings, leaders, moves and users' waits")
      ->excludes("--node")
      ->excludes("--kind");
  on(replay, chosen, settings, replay_drill);
}

void add_shrink(CLI::App& app, Chosen& chosen) {
  auto* shrink = app.add_subcommand("shrink", "The smallest drill that fails for the same reason");
  auto settings = std::make_shared<ShrinkSettings>();
  add_inputs(shrink, *settings);
  add_seed(shrink, *settings);
  add_variation(shrink, settings->variation);
  shrink->add_option("--trials", settings->trials, "Runs at most (default: 200)")
      ->check(CLI::Range(1, 1'000'000));
  shrink->add_option("-o,--output", settings->output, "Write the drill to this file");
  on(shrink, chosen, settings, shrink_drill);
}

void add_report(CLI::App& app, Chosen& chosen) {
  auto* report = app.add_subcommand("report", "Make report.html again from a report.json");
  auto settings = std::make_shared<ReportSettings>();
  report->add_option("file", settings->file, "A report.json, or what run --json printed")
      ->required();
  report->add_option("-o,--output", settings->output, "A folder (default: that of the file)");
  on(report, chosen, settings, make_page);
}

void add_compare(CLI::App& app, Chosen& chosen) {
  auto* compare =
      app.add_subcommand("compare", "Say whether two reports differ by more than their seeds do");
  auto settings = std::make_shared<CompareSettings>();
  compare->add_option("first", settings->first, "A report.json, or its folder")->required();
  compare->add_option("second", settings->second, "Another; exit code 1 if it is worse")
      ->required();
  compare->add_flag("--json", settings->json, "The result as JSON");
  on(compare, chosen, settings, compare_reports);
}

void add_calibrate(CLI::App& app, Chosen& chosen) {
  auto* command = app.add_subcommand("calibrate", "Measure what messages and syncs cost here");
  auto settings = std::make_shared<CalibrateSettings>();
  command->add_option("-o,--output", settings->output,
                      "Write the profile to this file, and measure its disk (default: "
                      "$XDG_DATA_HOME/hearth/drill-profile.toml)");
  on(command, chosen, settings, calibrate);
}

/// By which this program starts itself: worker.hpp.
void add_work(CLI::App& app, Chosen& chosen) {
  auto* command = app.add_subcommand("work")->group("");
  auto seed = std::make_shared<std::uint64_t>(1);
  auto lines_from = std::make_shared<std::optional<std::uint64_t>>();
  command->add_option("--seed", *seed);
  command->add_option("--lines-from", *lines_from);
  command->callback([&chosen, seed, lines_from] {
    chosen = [seed, lines_from] { return work(*seed, *lines_from); };
  });
}

/// Each begins with its command, whose help it ends.
constexpr std::array<std::string_view, 11> examples{
    "list",
    "init --output drills",
    "check my-drill.toml",
    "run region-loss-hard --seeds 20 --report out",
    "run evening-peak --vary topology.super_peers_per_region=1..4",
    "replay region-loss-hard --seed 1 --short",
    "shrink my-drill.toml --seed 7 --output smallest.toml",
    "report out/report.json",
    "compare before/report.json after/report.json",
    "calibrate",
    "swarm --seconds 60"};

void add_examples(CLI::App& command) {
  auto text = command.get_footer() + "\n\nExamples:";
  for (const auto example : examples) {
    if (command.get_parent() == nullptr || example.starts_with(command.get_name())) {
      text += fmt::format("\n  hearth drill {}", example);
    }
  }
  command.footer(text);
}

int run(int argc, char** argv) {
  CLI::App app{"Rehearse disasters, on virtual time or on a running cluster", "hearth drill"};
  app.require_subcommand(1);
  app.set_version_flag("--version", std::string("hearth ") + hearth::cli::build_name);
  app.footer(
      "Exit codes: 0 held, 1 an objective or promise failed, 2 a wrong drill, file or "
      "option, 3 a control failed for the wrong reason, 130 interrupted.");
  Chosen chosen;
  for (const auto add : {add_list, add_init, add_check, add_run, add_replay, add_shrink, add_report,
                         add_compare, add_calibrate, add_swarm, add_work}) {
    add(app, chosen);
  }
  for (auto* command : app.get_subcommands([](const CLI::App*) { return true; })) {
    add_examples(*command);
  }
  add_examples(app);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    if (error.get_exit_code() == static_cast<int>(CLI::ExitCodes::Success)) {
      return app.exit(error);  // --help and --version
    }
    fmt::print(stderr, "hearth: {}; see --help\n", error.what());
    return static_cast<int>(DrillExit::usage);
  }
  return chosen();
}

}  // namespace
}  // namespace hearth::sim

int main(int argc, char** argv) {
  std::signal(SIGPIPE, SIG_DFL);  // `| head` ends it, even where who started it had other ideas.
  hearth::set_invariants_fatal();
  return hearth::sim::run(argc, argv);
}
