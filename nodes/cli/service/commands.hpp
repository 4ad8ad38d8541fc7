#pragma once

#include "nodes/cli/command.hpp"

namespace hearth::cli {

/// release publish, and dns generate.
void add_service_commands(CLI::App& app, Invocation& invocation);

}  // namespace hearth::cli
