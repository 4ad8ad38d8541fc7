#pragma once

#include "nodes/cli/command.hpp"
#include "nodes/cli/library/library_commands.hpp"
#include "nodes/common/client/connection.hpp"

#include <functional>
#include <string>

namespace hearth::cli {

struct ApiCommand {
  const char* name;
  const char* help;
  bool takes_home = true;  ///< Whether it has the flag --home.
  /// Whether this call concerns the home's own addresses, which a gateway does not know.
  std::function<bool()> needs_home = {};
  bool needs_running = false;  ///< As in `ConnectionOptions`.
};

using ApiAction = std::function<Result<void>(const ApiClient&, const LibraryOptions&)>;

/// Adds a command that works through the API of a gateway or home, with the flags that choose one,
/// and --json. It returns the command, for further arguments.
CLI::App* add_api_command(CLI::App& parent, Invocation& invocation, const ApiCommand& command,
                          ApiAction action);

/// Adds --person. It refuses an empty name, such as a script's unset variable, which would
/// otherwise stand for the owner.
void add_person_option(CLI::App& command, std::string& person, const std::string& help);

/// Adds the flags that name a running gateway or home.
void add_gateway_choice(CLI::App& command, ConnectionOptions& connection);

/// The `Environment` of this process.
[[nodiscard]] std::string process_environment(const char* name);

}  // namespace hearth::cli
