#pragma once
// The settings of a home, which are the same for `hearth home` and for the C library.

#include "nodes/common/process/node_options.hpp"
#include "nodes/common/support/config/config.hpp"
#include "nodes/home/https/https_options.hpp"
#include "nodes/home/lan/lan_choice.hpp"
#include "nodes/home/roles/direct_options.hpp"
#include "nodes/home/roles/lan_options.hpp"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli {

struct HomeOptions {
  NodeOptions node;
  std::vector<std::filesystem::path> media;  ///< Absolute.
  std::string name;                          ///< As its household sees it.
  Millis offline_grace{};  ///< How long it serves whom it knows without hearing a directory.
  std::string media_origin = "default";            ///< Of the setting `home.media`.
  std::vector<std::filesystem::path> fixed_media;  ///< Those that a file or variable names.
  std::vector<std::filesystem::path> media_roots;  ///< Absolute.
  std::string media_roots_origin = "default";
  std::string backup_folder_origin = "default";
  bool is_cluster_given = false;  ///< A setting names the cluster's files.
  std::string manager;            ///< Folder of the person's device. Empty: the usual one.

  seal::Endpoint http;
  bool http_may_move = false;           ///< If that port is taken, any free one will do.
  std::vector<std::string> http_hosts;  ///< Further names of `http`.
  std::filesystem::path token_file;
  std::filesystem::path backup_folder;  ///< Absolute. Empty: the one that it remembers.
  bool is_behind_gateway = false;       ///< Commands reach the home of `hearth up` by its gateway.

  bool keeps_awake = true;  ///< It keeps the computer from suspending while something plays.
  bool follow_symlinks = false;
  std::optional<Millis> sweep_period;  ///< 0: no sweeps. Without it, the scanner chooses.
  std::uint64_t cache_bytes = 0;
  std::size_t transcode_jobs = 0;  ///< 0: nothing is converted.
  std::string ffmpeg;
  std::string jellyfin_version;
  LanOptions lan;
  lan::LanChoice phones;
  DirectOptions direct;
  https::HttpsOptions https;
  /// The flags with which a service runs this home as it runs now.
  std::vector<std::string> service_flags;
  std::string flag_note;  ///< Says how to keep the flags that are not remembered, if there are any.
  Settings settings{{}};  ///< From which these options were made.
};

[[nodiscard]] Schema home_schema();

/// The origin of a value that the owner has set in the app.
inline constexpr const char* app_origin = "the app";

/// `settings` with the app's choices in place of defaults and of what `--join` remembered.
[[nodiscard]] Settings with_app_settings(const Settings& settings);

/// `origin` if that is a file or variable, whose value the app cannot change. Otherwise empty.
[[nodiscard]] std::string fixing_origin(const std::string& origin);

/// Without `home.media`, the folders are those of the last start. With it, those that were added in
/// the app stay.
/// Errors: `value_invalid`; the detail names the value and where it comes from.
[[nodiscard]] Result<HomeOptions> home_options(const Settings& settings);

/// Likewise, for a caller that fills in `media` itself.
[[nodiscard]] Result<HomeOptions> home_options_without_media(const Settings& settings);

}  // namespace hearth::cli
