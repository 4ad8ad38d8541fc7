#include "nodes/home/roles/home_settings.hpp"

#include "messages/base/limits.hpp"
#include "messages/base/names.hpp"
#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/account/own_device.hpp"
#include "nodes/common/http/host_check.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/quantity.hpp"
#include "nodes/common/support/text/tolerant_json.hpp"
#include "nodes/common/support/text/typed_duration.hpp"
#include "nodes/home/roles/home_folder.hpp"
#include "nodes/home/roles/https_settings.hpp"
#include "nodes/home/setup/folder_answers.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

namespace hearth::cli {
namespace {

/// True for UTF-8 without control characters: what may be shown wherever a name is shown.
bool is_line(std::string_view text) {
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    const auto next = static_cast<unsigned char>(i + 1 < text.size() ? text[i + 1] : 0);
    if (byte < 0x20 || byte == 0x7F || (byte == 0xC2 && next < 0xA0)) {
      return false;
    }
  }
  return is_utf8(text);
}

/// A home asks twice a minute: with less, one answer that is lost would end what plays.
std::optional<Millis> offline_grace(const std::string& text) {
  constexpr std::chrono::seconds least = std::chrono::minutes(2);
  const auto time = text == "0" ? least : parse_duration(text).value_or(std::chrono::seconds(0));
  return time.count() > 0 && time <= std::chrono::days(7)
             ? std::optional<Millis>(std::max(time, least))
             : std::nullopt;
}

std::optional<std::size_t> whole_number(std::string_view text, std::size_t most) {
  std::size_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool fits = error == std::errc() && end == text.data() + text.size() && number <= most;
  return fits ? std::optional(number) : std::nullopt;
}

std::optional<Millis> sweep_period(const std::string& text) {
  const auto time = parse_duration(text == "0" || text == "off" ? "0s" : text);
  return time && *time <= std::chrono::days(3660) ? std::optional<Millis>(*time) : std::nullopt;
}

Result<void> read_account_settings(const Settings& settings, HomeOptions& options) {
  options.name = settings.text("home.name");
  if (options.name.empty() || options.name.size() > limits::name_bytes_max) {
    return setting_error(settings, "home.name",
                         fmt::format("1 to {} bytes are wanted", limits::name_bytes_max));
  }
  if (!is_line(options.name)) {
    return setting_error(settings, "home.name", "UTF-8 without control characters is wanted");
  }
  const auto grace = offline_grace(settings.text("home.offline_grace"));
  if (!grace) {
    return setting_error(settings, "home.offline_grace",
                         "0, or a time like 12h, up to 7d, is wanted");
  }
  options.offline_grace = *grace;
  options.manager = settings.text("home.manager");
  return {};
}

Result<void> read_http_settings(const Settings& settings, HomeOptions& options) {
  HEARTH_TRY_VALUE(address, http_endpoint(settings, "home.http"));
  HEARTH_TRY_VALUE(hosts, host_aliases(settings, "home.http_hosts"));
  options.http = address;
  options.http_may_move = settings.origin("home.http") == "default";
  options.http_hosts = hosts;
  const std::filesystem::path token_file = settings.text("home.token_file");
  options.token_file = token_file.empty() ? options.node.data / "token" : token_file;
  return {};
}

Result<void> read_library_settings(const Settings& settings, HomeOptions& options) {
  constexpr std::size_t transcode_jobs_max = 64;
  const auto follow = settings.text("home.follow_symlinks");
  options.follow_symlinks = follow == "true" || follow == "yes" || follow == "1";
  if (!options.follow_symlinks && follow != "false" && follow != "no" && follow != "0") {
    return setting_error(settings, "home.follow_symlinks", "give true or false");
  }
  const auto period = sweep_period(settings.text("home.sweep_period"));
  if (!period && settings.text("home.sweep_period") != "auto") {
    return setting_error(settings, "home.sweep_period",
                         "give auto, a time like 30s, 10m or 2h, or 0 for no sweeps");
  }
  options.sweep_period = period;
  const auto bytes = parse_bytes(settings.text("home.thumbnail_cache"));
  if (!bytes) {
    return setting_error(settings, "home.thumbnail_cache", "give a size like 256MiB or 1GB");
  }
  options.cache_bytes = *bytes;
  const auto jobs = whole_number(settings.text("home.transcode_jobs"), transcode_jobs_max);
  if (!jobs) {
    return setting_error(settings, "home.transcode_jobs",
                         fmt::format("give a number from 0 to {}", transcode_jobs_max));
  }
  options.transcode_jobs = *jobs;
  options.ffmpeg = settings.text("home.ffmpeg");
  if (const auto folder = absolute_path(settings.text("home.backup_folder"))) {
    options.backup_folder = folder.value();
    options.backup_folder_origin = settings.origin("home.backup_folder");
  }
  return {};
}

Result<void> read_media_roots(const Settings& settings, HomeOptions& options) {
  const auto remembered = media_roots(options.node.data);
  options.media_roots_origin = settings.origin("home.media_roots");
  if (options.media_roots_origin == "default") {
    options.media_roots = remembered;
  }
  for (const auto& text : settings.list("home.media_roots")) {
    const auto path = absolute_path(text);
    if (!path) {
      continue;  // An empty value stands for none.
    }
    const auto root = (path.value() / "").parent_path();
    // A disk that is unplugged later must not keep the home from starting.
    const bool is_new =
        options.media_roots_origin.starts_with("--") && std::ranges::count(remembered, root) == 0;
    if (std::error_code ignored; is_new && !std::filesystem::is_directory(root, ignored)) {
      return setting_error(settings, "home.media_roots", "no such folder: " + text);
    }
    options.media_roots.push_back(root);
  }
  return {};
}

Result<void> read_phone_settings(const Settings& settings, HomeOptions& options) {
  auto& choice = options.phones;
  const auto& origin = settings.origin("home.lan");
  choice.file = options.node.data / "lan";
  if (const auto named = trimmed_name(settings.text("home.lan")); !named.empty()) {
    const auto interfaces = lan::read_interfaces(named, lan::served_interfaces(choice.file));
    if (!interfaces) {
      return setting_error(settings, "home.lan", interfaces.error().detail);
    }
    choice.interface = interfaces.value();
    choice.is_given = true;
    choice.fixed_by = origin.starts_with("--") ? "" : origin;
  } else {
    choice.recall();
  }
  const auto text = settings.text("home.lan_host");
  choice.host = http::parse_host_alias(text).value_or("");
  if (!text.empty() && choice.host.empty()) {
    return setting_error(settings, "home.lan_host",
                         "give HOST or HOST:PORT, such as 192.168.1.20 or nas.local:8080");
  }
  const auto any_caller = settings.text("home.lan_any_caller");
  choice.admits_any_caller = any_caller == "true";
  if (any_caller != "false" && (!choice.admits_any_caller || choice.host.empty())) {
    return setting_error(settings, "home.lan_any_caller", "give false, or true with home.lan_host");
  }
  return {};
}

Result<void> read_tv_app_settings(const Settings& settings, HomeOptions& options) {
  const auto& version = options.jellyfin_version = settings.text("home.jellyfin_version");
  const auto numbers = split_at_any(version, ".");
  const auto is_number = [](const std::string& text) {
    return text.size() <= 4 && text.find_first_not_of("0123456789") == std::string::npos;
  };
  if (std::ranges::count(version, '.') != 2 || std::ranges::count_if(numbers, is_number) != 3) {
    return setting_error(settings, "home.jellyfin_version", "give three numbers, such as 13.0.0");
  }
  return {};
}

}  // namespace

Settings with_app_settings(const Settings& settings) {
  const std::filesystem::path data = settings.text("node.data");
  auto values = settings.all();
  for (const auto& choice : home_choices) {
    const auto text = choice.is_app_setting() ? choice_or_fallback(data / choice.file) : "";
    if (text.empty()) {
      continue;
    }
    auto& value = values.at(std::string(choice.setting));
    if (fixing_origin(value.origin).empty() && !value.origin.starts_with("--")) {
      const auto json = input::json_or_null<nlohmann::json>(text);
      value = {{tolerant::text_in(json, "value")}, app_origin};
    }
  }
  return Settings(std::move(values));
}

std::string fixing_origin(const std::string& origin) {
  const bool is_own_record = origin == app_origin || origin.find(joined_file) != std::string::npos;
  return origin == "default" || origin.starts_with("--") || is_own_record ? "" : origin;
}

Schema home_schema() {
  auto schema = common_schema("home", "24380");
  const auto add = [&schema](const char* key, const char* flag, const std::string& fallback,
                             const char* help) -> Setting& {
    return schema.emplace_back(Setting{"home", key, flag, false, {fallback}, help});
  };
  schema.push_back({"home", "media", "media", true, {}, "Folder of media files", /*is_path=*/true});
  schema.push_back({"home",
                    "media_roots",
                    "media-root",
                    true,
                    {},
                    "Folder below which the owner's phones may add media folders. It is remembered",
                    /*is_path=*/true});
  add("name", "name", account::host_name(),
      "Its name when it joins an account; `hearth device rename` changes it later");
  add("offline_grace", "offline-grace", "24h",
      "How long it serves without hearing a directory: 0, or like 12h, up to 7d");
  add("http", "http", "127.0.0.1:24370",
      "HOST:PORT of its API and page; a free port is used if the default is taken");
  schema.push_back(
      {"home", "http_hosts", "http-host", true, {}, "Further HOST[:PORT] of its API and page"});
  add("lan", "lan", "",
      "Serve phones in the network of INTERFACE, or auto, on port 24378 without encryption; or "
      "off. Add a VPN as in auto,tailscale0. It is remembered; at first: off");
  add("lan_host", "lan-host", "",
      "HOST[:PORT] at which that network reaches the home, if it runs in a container");
  add("lan_any_caller", "lan-any-caller", "false",
      "With --lan-host, also serve callers that have a public address, as under Docker Desktop");
  add("jellyfin_version", "jellyfin-version", "12.3.0",
      "Version of Jellyfin that TV apps are told; raise it if one asks you to update the server");
  add("token_file", "token-file", "",
      "File with the token that opens the API; default: `token` in its data folder")
      .is_path = true;
  add("backup_folder", "backup-folder", "",
      "Folder for its daily backups, best on another disk. It is remembered; at first: `backups` "
      "in its data folder")
      .is_path = true;
  add("follow_symlinks", "follow-symlinks", "false",
      "Also serve symlinked folders, wherever they lead");
  add("sweep_period", "sweep-period", "auto",
      "How often to look for changes that the kernel does not report, like 10m; 0: never");
  add("thumbnail_cache", "thumbnail-cache", "256MiB", "Disk space for thumbnails");
  add("transcode_jobs", "transcode-jobs", "4", "How many conversions may run at once; 0: none");
  add("ffmpeg", "ffmpeg", "ffmpeg",
      "Program that converts media: a path, or the name of a bundled one or one in PATH")
      .is_path = true;
  add("manager", "manager", "",
      "Folder of the device that signs what its page changes; default: that of this user's "
      "commands, and none where the page is served to a network")
      .is_path = true;
  add_home_direct_settings(schema);
  add_lan_settings(schema, "home");
  add_https_settings(schema);
  return schema;
}

Result<HomeOptions> home_options_without_media(const Settings& settings) {
  HomeOptions options;
  options.settings = settings;
  HEARTH_TRY_VALUE(node, node_options(settings));
  options.node = std::move(node);
  options.node.is_standalone =
      settings.origin("node.cluster") == "default" && is_standalone_home(options.node.data);
  options.media_origin = settings.origin("home.media");
  options.is_cluster_given = settings.origin("node.cluster") != "default" ||
                             settings.origin("node.node_list") != "default";
  for (const auto read : {read_account_settings, read_http_settings, read_library_settings,
                          read_media_roots, read_phone_settings, read_tv_app_settings}) {
    HEARTH_TRY(read(settings, options));
  }
  HEARTH_TRY_VALUE(lan, lan_options(settings, "home"));
  options.lan = lan;
  options.lan.dlna_file = options.node.data / "dlna";
  options.lan.dlna_fixed_by = fixing_origin(settings.origin("home.dlna"));
  options.lan.is_dlna_flag = settings.origin("home.dlna").starts_with("--");
  HEARTH_TRY_VALUE(direct, home_direct_options(settings));
  options.direct = direct;
  HEARTH_TRY_VALUE(https, https_options(settings));
  options.https = https;
  return options;
}

Result<HomeOptions> home_options(const Settings& settings) {
  auto options = home_options_without_media(settings);
  HEARTH_TRY(options);
  HEARTH_TRY(check_https_options(options.value().https));
  const auto& data = options.value().node.data;
  auto& media = options.value().media;
  for (const auto& folder : settings.list("home.media")) {
    auto checked = checked_media_folder(folder, data);
    if (!checked) {
      return setting_error(settings, "home.media", checked.error().detail);
    }
    media.push_back(std::move(checked.value()));
  }
  if (settings.origin("home.media") == "default") {
    media = served_folders(data);
  }
  if (!fixing_origin(settings.origin("home.media")).empty()) {
    options.value().fixed_media = media;
  }
  for (const auto& added : added_folders(data)) {
    if (std::ranges::count(media, added) == 0) {
      media.push_back(added);
    }
  }
  if (media.empty() && (settings.origin("home.media") != "default" || !is_first_run(data))) {
    return setting_error(
        settings, "home.media",
        "at least one folder is needed: a new home starts as `hearth home --join "
        "INVITATION --account NAME --media FOLDER`, or without a server as "
        "`hearth home --standalone`, which lets you choose folders in the browser");
  }
  if (const auto& backups = options.value().backup_folder; !backups.empty()) {
    if (const auto fit = setup::check_backups_outside(media, backups, setup::own_folders(data));
        !fit) {
      return setting_error(settings, "home.backup_folder", fit.error().detail);
    }
  }
  return options;
}

}  // namespace hearth::cli
