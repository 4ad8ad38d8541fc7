#pragma once

#include "nodes/cli/role_joining.hpp"

#include <CLI/App.hpp>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

namespace hearth::cli {

struct RoleFlags {
  std::map<std::string, std::vector<std::string>> values;  ///< By `Setting::name()`.
  std::string config;
  bool isolated = false;  ///< Flags alone count.
  int ready_fd = -1;
  JoinFlags join;
};

/// Adds a flag for each setting of `role`, and --config. `flags` must outlive the command.
void add_setting_flags(CLI::App& command, const std::string& role, RoleFlags& flags);

[[nodiscard]] Result<Settings> settings_of(const std::string& role, const RoleFlags& flags);

/// The data folder that those settings name. It reads nothing in that folder, which may be damaged.
[[nodiscard]] Result<std::filesystem::path> data_folder_of(const std::string& role,
                                                           const RoleFlags& flags);

/// The flags of a home as a service needs them: with its data folder, and with absolute paths.
[[nodiscard]] std::vector<std::string> service_flags(RoleFlags flags, const Settings& settings);

}  // namespace hearth::cli
