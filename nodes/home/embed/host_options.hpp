#pragma once

#include "nodes/home/roles/home_settings.hpp"

#include <filesystem>
#include <map>
#include <optional>
#include <string>

namespace hearth::embed {

/// HostOptions holds the settings that the host program has given, over those of `hearth home`.
class HostOptions {
 public:
  explicit HostOptions(const std::filesystem::path& data);

  /// Without a value it restores the default. Errors: `value_invalid`, and nothing has changed.
  [[nodiscard]] Result<void> set(const std::string& key, const std::optional<std::string>& value);

  /// Whether the home has neither joined a cluster nor been given the files of one.
  [[nodiscard]] bool is_standalone() const;

  /// The option home.manage: the app has the pages with which an owner looks after the home.
  [[nodiscard]] bool is_managed() const { return is_managed_; }

  /// The option home.log_file, as an absolute path. Empty: there is no log.
  [[nodiscard]] const std::filesystem::path& log_file() const { return log_file_; }

  /// Everything but `media`. It depends on what is in the data folder now.
  [[nodiscard]] Result<cli::HomeOptions> resolve() const;

 private:
  Schema settable_;
  std::map<std::string, SettingValue> values_;
  bool is_managed_ = false;
  bool keeps_awake_ = true;
  std::filesystem::path log_file_;
};

}  // namespace hearth::embed
