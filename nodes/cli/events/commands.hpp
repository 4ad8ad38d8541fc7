#pragma once

#include "nodes/cli/command.hpp"

namespace hearth::cli {

/// event query.
void add_event_commands(CLI::App& app, Invocation& invocation);

}  // namespace hearth::cli
