#pragma once
// The settings of a home that it remembers, and that the app may change.

#include "nodes/common/support/config/config.hpp"

#include <filesystem>
#include <string>

namespace hearth::cli {

/// A home's `settings` without the flags that a choice in the app has overridden. It says so for
/// each of them on stderr.
[[nodiscard]] Settings without_overridden_flags(const Settings& settings);

/// Whether the home stores what the flag of the setting `name` says.
[[nodiscard]] bool is_flag_remembered(const std::string& name);

/// Says how to keep the other flags in `settings`. It is empty if there are none.
[[nodiscard]] std::string note_on_flags(const Settings& settings);

/// Records the flags in `settings` for the next start of the home in `data`.
void note_choice_flags(const Settings& settings, const std::filesystem::path& data);

}  // namespace hearth::cli
