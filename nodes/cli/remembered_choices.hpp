#pragma once
// The settings of a home that it remembers, and that the app may change.

#include "nodes/common/support/config/config.hpp"

#include <array>
#include <filesystem>

namespace hearth::cli {

struct RememberedChoice {
  const char* setting;
  const char* file;  ///< In the data folder.
};

/// `--lan` is remembered too, but chooses at each start that has it. Scripts rely on that, and it
/// may be the only way into a container.
inline constexpr auto remembered_choices = std::to_array<RememberedChoice>({
    {"home.media", "media_folders"},
    {"home.media_roots", "media_roots"},
    {"home.dlna", "dlna"},
    {"home.backup_folder", "backup_folder"},
});

/// A home's `settings` without the flags that a choice in the app has overridden. It says so for
/// each of them on stderr.
[[nodiscard]] Settings without_overridden_flags(const Settings& settings);

/// Records the flags in `settings` for the next start of the home in `data`.
void note_choice_flags(const Settings& settings, const std::filesystem::path& data);

}  // namespace hearth::cli
