#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/support/config/config.hpp"

#include <filesystem>
#include <string>

namespace hearth::cli {

struct LanOptions {
  std::string dlna = {};  ///< An interface or "auto". Empty: no permanent DLNA server.
  std::filesystem::path dlna_profiles = {};  ///< Empty: only the built-in device profiles.
  // Only a home remembers `dlna`. See `dlna::SettingSource`.
  std::filesystem::path dlna_file = {};
  std::string dlna_fixed_by = {};
  bool is_dlna_flag = false;
};

/// Finds a mistyped interface or a broken profiles file before anything starts.
/// Error: `value_invalid`.
[[nodiscard]] Result<void> check_lan_options(const LanOptions& options);

/// Adds the keys `dlna` and `dlna_profiles` to the section of a role.
void add_lan_settings(Schema& schema, const std::string& role);
[[nodiscard]] Result<LanOptions> lan_options(const Settings& settings, const std::string& role);

}  // namespace hearth::cli
