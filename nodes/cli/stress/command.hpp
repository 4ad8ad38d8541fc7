#pragma once

#include "nodes/cli/command.hpp"

namespace hearth::cli {

/// stress.
void add_stress_command(CLI::App& app, Invocation& invocation);

}  // namespace hearth::cli
