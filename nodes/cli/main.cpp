// hearth: one program for every role and every command. docs/commands.md has the exit
// codes.

#include "messages/base/invariant.hpp"
#include "nodes/cli/access/commands.hpp"
#include "nodes/cli/backup/commands.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/doctor/doctor_command.hpp"
#include "nodes/cli/events/commands.hpp"
#include "nodes/cli/https/commands.hpp"
#include "nodes/cli/lan/commands.hpp"
#include "nodes/cli/outside_commands.hpp"
#include "nodes/cli/service/commands.hpp"
#include "nodes/cli/stress/command.hpp"
#include "nodes/common/support/program/version.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>
#include <cstdlib>
#include <exception>
#include <string>
#include <string_view>
#include <sys/prctl.h>
#include <utility>
#include <vector>

// jemalloc reads this before `main` (jemalloc(3), TUNING). By default it has four arenas for each
// core, and one of them cannot use what another has freed: that costs a large home a tenth more.
extern "C" const char* malloc_conf;
const char* malloc_conf = "narenas:1,dirty_decay_ms:1000";

namespace hearth {
namespace {

std::string in_one_line(std::string text) {
  std::replace(text.begin(), text.end(), '\n', ' ');
  return text;
}

/// CLI11 says only that a command is missing where it does not know the one that was given.
std::string problem_of(const CLI::App& app, const CLI::ParseError& error) {
  const auto* deepest = &app;
  while (!deepest->get_subcommands().empty()) {
    deepest = deepest->get_subcommands().front();
  }
  const auto rest = deepest->remaining();
  if (deepest->get_require_subcommand_min() == 0 || rest.empty()) {
    return in_one_line(error.what());
  }
  return (rest.front().starts_with('-') ? "no such option: " : "no such command: ") + rest.front();
}

/// `--help` lists the commands in this order, under the product's three uses.
void add_commands(CLI::App& app, cli::Invocation& invocation) {
  const auto end_group = [&app](const char* heading) {
    for (auto* command : app.get_subcommands(
             [&app](const CLI::App* each) { return each->get_group() == app.get_group(); })) {
      command->group(heading);
    }
  };
  cli::add_start_commands(app, invocation);
  cli::add_role_command(app, invocation, "home");
  cli::add_autostart_commands(app, invocation);
  cli::add_role_command(app, invocation, "gateway");
  cli::add_client_commands(app, invocation);
  cli::add_play_commands(app, invocation);
  cli::add_screen_commands(app, invocation);
  cli::add_dlna_commands(app, invocation);
  cli::add_visit_commands(app, invocation);
  cli::add_outside_commands(app, invocation);
  cli::add_https_commands(app, invocation);
  cli::add_access_commands(app, invocation);
  cli::add_account_commands(app, invocation);
  cli::add_backup_commands(app, invocation);
  cli::add_status_command(app, invocation);
  cli::add_doctor_command(app, invocation);
  cli::add_config_commands(app, invocation);
  cli::add_version_command(app, invocation);
  // `words_of` turns it into --help, so it is only listed.
  app.add_subcommand("help", "Explain a command, with examples")
      ->add_option("command", "Its words");
  end_group("Home commands");
  cli::add_serve_commands(app, invocation);
  cli::add_up_commands(app, invocation);
  for (const auto* role : {"directory", "super-peer", "edge"}) {
    cli::add_role_command(app, invocation, role);
  }
  cli::add_node_commands(app, invocation);
  cli::add_cluster_commands(app, invocation);
  cli::add_service_commands(app, invocation);
  cli::add_event_commands(app, invocation);
  end_group("Cluster commands");
  cli::add_drill_command(app, invocation);
  cli::add_stress_command(app, invocation);
  end_group("Drill commands");
  cli::add_examples(app);
}

/// The arguments, last first as CLI11 takes them, with `help COMMAND` as `COMMAND --help`.
std::vector<std::string> words_of(int argc, char** argv) {
  std::vector<std::string> words(argv + 1, argv + argc);
  const bool is_own_help = words.size() > 1 && words[1].starts_with('-');
  if (words.front() == "help" && !is_own_help) {
    words.erase(words.begin());
    words.emplace_back("--help");
  }
  std::ranges::reverse(words);
  return words;
}

int run(int argc, char** argv) {
  if (argc <= 1) {
    return report_failure({ErrorCode::value_invalid,
                           "no command was given: to begin, run `hearth start` or choose Hearth in "
                           "the menu of your desktop; `hearth --help` lists all commands"});
  }
  cli::Invocation invocation;
  CLI::App app("Hearth: your music, films and photos at home, from anywhere.", "hearth");
  app.require_subcommand(1);
  app.set_version_flag("--version", "hearth " + std::string(cli::build_name));
  add_commands(app, invocation);
  try {
    app.parse(words_of(argc, argv));
  } catch (const CLI::ParseError& error) {
    if (error.get_exit_code() == static_cast<int>(CLI::ExitCodes::Success)) {
      // Help for a command that does not exist would be that of its parent.
      const auto rest = app.remaining(true);
      if (argv[1] == std::string_view("help") && !rest.empty()) {
        return report_failure(
            {ErrorCode::value_invalid, "no such command: " + rest.front() + "; see --help"});
      }
      return app.exit(error);  // --help and --version
    }
    return report_failure({ErrorCode::value_invalid, problem_of(app, error) + "; see --help"});
  }
  return invocation.exit_code;
}

/// What a library threw that nobody expected, as one line like any other failure.
int report_exception(const char* what) {
  return report_failure({ErrorCode::disk_failed, in_one_line(what)});
}

}  // namespace
}  // namespace hearth

int main(int argc, char** argv) {
  using namespace hearth;
  ::prctl(PR_SET_NAME, "hearth");  // A supervisor starts it as /proc/self/exe.
  const char* invariants = std::getenv("HEARTH_INVARIANTS");  // Tests set it.
  set_invariants_fatal(invariants != nullptr && std::string_view(invariants) == "abort");
  int exit_code = static_cast<int>(ExitCode::failed);
  try {
    exit_code = run(argc, argv);
  } catch (const std::exception& error) {
    exit_code = report_exception(error.what());
  }
  if (!flush_stdout() && exit_code == static_cast<int>(ExitCode::ok)) {
    exit_code = report_failure({ErrorCode::disk_failed, "what was printed did not reach stdout"});
  }
  return exit_code;
}
