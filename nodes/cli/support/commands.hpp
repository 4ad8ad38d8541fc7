#pragma once
// The commands of the group `cluster` with which operators look after subscribers.

#include "nodes/cli/command.hpp"

namespace hearth::cli {

/// account. In lookup_command.cpp.
void add_lookup_command(CLI::App& cluster, Invocation& invocation);
/// accounts. In accounts_command.cpp.
void add_accounts_command(CLI::App& cluster, Invocation& invocation);
/// history. In history_command.cpp.
void add_history_command(CLI::App& cluster, Invocation& invocation);
/// export-account|erase-account. In leaving_commands.cpp.
void add_leaving_commands(CLI::App& cluster, Invocation& invocation);

}  // namespace hearth::cli
