#pragma once

#include "nodes/cli/command.hpp"

namespace hearth::cli {

/// Adds `hearth doctor`. It exits with 1 if a step is broken, and with 7 if there are only
/// warnings.
void add_doctor_command(CLI::App& app, Invocation& invocation);

}  // namespace hearth::cli
