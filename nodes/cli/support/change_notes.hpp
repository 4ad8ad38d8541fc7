#pragma once
// How a command that changes the service gets into the history.

#include <CLI/App.hpp>
#include <filesystem>
#include <string>

namespace hearth::cli {

/// --reason.
void add_reason_option(CLI::App& command, std::string& reason);

/// Files a change that has been made, with the directory that is in or beside the data folder
/// `place`, or with that of this machine if `place` is empty. It never waits and never fails. If
/// the change cannot be filed, it warns.
void note_change(const std::filesystem::path& place, std::string action, std::string subject,
                 std::string reason);

}  // namespace hearth::cli
