#include "nodes/home/embed/host_options.hpp"

#include "messages/base/nearest_key.hpp"
#include "messages/base/user_folders.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/files/files.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <sstream>
#include <utility>
#include <vector>

namespace hearth::embed {
namespace {

constexpr const char* set_by_host = "option";
constexpr const char* manage_option = "home.manage";
constexpr const char* awake_option = "home.keep_awake";
constexpr const char* log_option = "home.log_file";

std::vector<std::string> values_of(const Setting& setting, const std::string& text) {
  std::vector<std::string> values;
  if (setting.is_list) {
    std::istringstream list(text);
    for (std::string entry; std::getline(list >> std::ws, entry, ',');) {
      values.push_back(entry);
    }
  } else {
    values.push_back(setting.is_path ? std::string(expand_home(text)) : text);
  }
  return values;
}

}  // namespace

HostOptions::HostOptions(const std::filesystem::path& data) {
  for (auto& setting : cli::home_schema()) {
    const auto name = setting.name();
    if (name == "node.admin") {
      setting.fallback = {"127.0.0.1:0"};  // The usual port is left to `hearth home`.
    } else if (name == "home.direct" || name == "home.lan") {
      setting.fallback = {"off"};  // Only the host decides that its process listens on a network.
    }
    values_[name] = {setting.fallback, "default"};
    if (name != "node.data" && name != "home.media" && setting.section != "log") {
      settable_.push_back(std::move(setting));
    }
  }
  values_["node.data"] = {{data.string()}, set_by_host};
}

Result<void> HostOptions::set(const std::string& key, const std::optional<std::string>& value) {
  if (key == manage_option || key == awake_option) {
    if (value && value != "true" && value != "false") {
      return Error{ErrorCode::value_invalid, key + " takes true or false"};
    }
    if (key == manage_option) {
      is_managed_ = value == "true";
    } else {
      keeps_awake_ = value != "false";
    }
    return {};
  }
  if (key == log_option) {
    const auto file = value ? absolute_path(expand_home(*value)) : std::filesystem::path();
    if (!file) {
      return Error{ErrorCode::value_invalid, key + ": " + file.error().detail};
    }
    log_file_ = file.value();
    return {};
  }
  const auto setting = std::find_if(settable_.begin(), settable_.end(),
                                    [&key](const Setting& each) { return each.name() == key; });
  if (setting == settable_.end() && values_.contains(key)) {
    return Error{ErrorCode::value_invalid,
                 key +
                     " is not an option of the library: folders have "
                     "their own functions, and the log has home.log_file"};
  }
  if (setting == settable_.end()) {
    std::vector<std::string> known(settable_.size());
    std::transform(settable_.begin(), settable_.end(), known.begin(),
                   [](const Setting& each) { return each.name(); });
    known.insert(known.end(), {manage_option, awake_option, log_option});
    const auto meant = nearest_key(key.find('.') == std::string::npos ? "home." + key : key, known);
    return Error{ErrorCode::value_invalid,
                 fmt::format("unknown option '{}'; did you mean '{}'?", key, meant)};
  }
  auto changed = values_;
  changed[key] = value ? SettingValue{values_of(*setting, *value), set_by_host}
                       : SettingValue{setting->fallback, "default"};
  HEARTH_TRY(cli::home_options_without_media(Settings(changed)));
  values_ = std::move(changed);
  return {};
}

bool HostOptions::is_standalone() const {
  const std::filesystem::path data = values_.at("node.data").values.front();
  return values_.at("node.cluster").origin != set_by_host && !is_there(data / cli::joined_file);
}

Result<cli::HomeOptions> HostOptions::resolve() const {
  auto values = values_;
  if (auto& lan = values.at("home.lan"); is_managed_ && lan.origin != set_by_host) {
    lan.values = {""};  // The switch in the app decides.
  }
  auto options = cli::home_options_without_media(Settings(values));
  if (options) {
    options.value().node.is_embedded = true;
    options.value().keeps_awake = keeps_awake_;
    if (!is_managed_) {
      options.value().lan.dlna_file.clear();  // The host's option decides, each time.
    }
    options.value().node.is_standalone = is_standalone();
  }
  return options;
}

}  // namespace hearth::embed
