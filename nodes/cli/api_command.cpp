#include "nodes/cli/api_command.hpp"

#include "nodes/cli/library_access.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <csignal>
#include <cstdlib>
#include <memory>
#include <unistd.h>
#include <utility>

namespace hearth::cli {

namespace {

struct ApiFlags {
  ConnectionOptions connection;
  account::Places places;
  LibraryOptions library;
};

void run_action(Invocation& invocation, ApiFlags& flags, const ApiAction& action) {
  // A reader that has seen enough is no failure.
  std::signal(SIGPIPE, [](int) { ::_exit(static_cast<int>(ExitCode::ok)); });
  std::signal(SIGINT, [](int) { ::_exit(static_cast<int>(ExitCode::interrupted)); });
  const auto access = open_library(flags.connection, flags.places, process_environment);
  flags.library.with_urls = access && !access.value().own_gateway;
  report(invocation, access ? action(ApiClient{access.value().connection}, flags.library)
                            : Result<void>{access.error()});
}

void add_connection(CLI::App& command, ApiFlags& flags) {
  add_gateway_choice(command, flags.connection);
  command.get_option("--data")->description("Data folder of a running home, or of a device to use");
  command.add_option("--cluster", flags.places.cluster, "Cluster file of that device")
      ->envname("HEARTH_CLUSTER");
  command.add_option("--node-list", flags.places.node_list, "Node list of that device")
      ->envname("HEARTH_NODE_LIST");
}

}  // namespace

std::string process_environment(const char* name) {
  const auto* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

void add_person_option(CLI::App& command, std::string& person, const std::string& help) {
  command.add_option("--person", person, help)->check([](const std::string& name) {
    return std::string(name.empty() ? "the name is empty: leave the flag out for yourself" : "");
  });
}

void add_gateway_choice(CLI::App& command, ConnectionOptions& connection) {
  command.add_option("--to", connection.to, "URL of the gateway or home (HEARTH_TO)");
  command.add_option("--token-file", connection.token_file, "File with its token (HEARTH_TOKEN)");
  command.add_option("--ready-file", connection.ready_file, "Of a running `hearth up`");
  command.add_option("--context", connection.context, "One of the client file's");
  command.add_option("--data", connection.data, "Data folder of a running home")
      ->excludes("--to", "--token-file", "--ready-file", "--context");
}

CLI::App* add_api_command(CLI::App& parent, Invocation& invocation, const ApiCommand& command,
                          ApiAction action) {
  const auto flags = std::make_shared<ApiFlags>();
  flags->connection.needs_running = command.needs_running;
  auto* added = parent.add_subcommand(command.name, command.help);
  add_connection(*added, *flags);
  if (command.takes_home) {
    added->add_option("--home", flags->library.home, "Id or name of a home, or NAME@ACCOUNT");
  }
  added->add_flag("--json", flags->library.json, "Print JSON");
  added->callback([&invocation, flags, needs_home = command.needs_home, act = std::move(action)] {
    flags->connection.prefers_home = needs_home && needs_home();
    run_action(invocation, *flags, act);
  });
  return added;
}

}  // namespace hearth::cli
