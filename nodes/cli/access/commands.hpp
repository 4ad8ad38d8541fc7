#pragma once

#include "nodes/cli/command.hpp"

namespace hearth::cli {

/// link, login and app-password.
void add_access_commands(CLI::App& app, Invocation& invocation);

}  // namespace hearth::cli
