#pragma once

#include "nodes/cli/command.hpp"

namespace hearth::cli {

/// link, login, app-password and person.
void add_access_commands(CLI::App& app, Invocation& invocation);

}  // namespace hearth::cli
