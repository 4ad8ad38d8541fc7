#pragma once

#include "nodes/cli/command.hpp"

#include <filesystem>

namespace hearth::cli {

/// backup create|restore|ls.
void add_backup_commands(CLI::App& app, Invocation& invocation);

/// `given` as an absolute path. If it is empty: the data folder of this user's running home, or
/// else the one that `hearth home` would use. Errors: `value_invalid`.
[[nodiscard]] Result<std::filesystem::path> home_data_folder(const std::string& given);

}  // namespace hearth::cli
