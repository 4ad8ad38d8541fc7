#pragma once

#include "nodes/cli/command.hpp"

namespace hearth::cli {

/// https on|off|status.
void add_https_commands(CLI::App& app, Invocation& invocation);

}  // namespace hearth::cli
