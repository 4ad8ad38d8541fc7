#include "nodes/cli/role_flags.hpp"

#include "nodes/common/support/files/files.hpp"
#include "nodes/launch/role_settings.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace hearth::cli {

void add_setting_flags(CLI::App& command, const std::string& role, RoleFlags& flags) {
  for (const auto& setting : schema_of(role)) {
    if (setting.fallback == std::vector<std::string>{"false"}) {
      command.add_flag("--" + setting.flag, flags.values[setting.name()], setting.help);
      continue;
    }
    auto help = setting.help;
    if (!setting.fallback.empty() && !setting.fallback.front().empty()) {
      help += fmt::format(" [{}]", setting.fallback.front());
    }
    auto* option = command.add_option("--" + setting.flag, flags.values[setting.name()], help);
    option->expected(1);
    if (setting.is_list || setting.name() == "home.lan") {
      option->allow_extra_args(false)->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
    }
  }
  command.add_option("--config", flags.config, "One more configuration file, above the others");
}

namespace {

ConfigSources sources_with(const std::string& role, const RoleFlags& flags) {
  auto sources = sources_of(role);
  if (flags.isolated) {  // A child of `serve` or `up` takes only the settings that they lack.
    sources.files.clear();
    std::erase_if(sources.environment, [](const std::string& variable) {
      // A misspelt limit is kept too, so that it is refused instead of being ignored.
      const bool is_limit =
          variable.starts_with("HEARTH_SUPER_PEER__") &&
          std::min(variable.find("BAND"), variable.find("MAX")) < variable.find('=');
      return !variable.starts_with("HEARTH_EVENTS__") && !variable.starts_with("HEARTH_SITE__") &&
             !is_limit;
    });
  }
  if (!flags.config.empty()) {
    sources.files.emplace_back(flags.config);
  }
  for (const auto& [name, values] : flags.values) {
    if (!values.empty() && name == "home.lan") {
      // The setting is one text, not a list.
      sources.flags[name] = {fmt::format("{}", fmt::join(values, ","))};
    } else if (!values.empty()) {
      sources.flags[name] = values;
    }
  }
  return sources;
}

}  // namespace

Result<Settings> settings_of(const std::string& role, const RoleFlags& flags) {
  return load_role_settings(role, sources_with(role, flags));
}

Result<std::filesystem::path> data_folder_of(const std::string& role, const RoleFlags& flags) {
  HEARTH_TRY_VALUE(settings, load_settings(schema_of(role), sources_with(role, flags)));
  return absolute_path(settings.text("node.data"));
}

std::vector<std::string> service_flags(RoleFlags flags, const Settings& settings) {
  std::vector<std::string> words;
  const auto add = [&words](const std::string& flag, const std::string& value, bool is_path) {
    const auto path = absolute_path(value);
    // Other values name a program in PATH.
    const bool is_file =
        is_path && path && (is_there(value) || value.find('/') != std::string::npos);
    words.insert(words.end(), {"--" + flag, is_file ? path.value().string() : value});
  };
  flags.values["node.data"] = settings.list("node.data");
  for (const auto& setting : schema_of("home")) {
    if (flags.values[setting.name()].empty()) {
      continue;
    }
    for (const auto& value : settings.list(setting.name())) {
      if (setting.fallback == std::vector<std::string>{"false"}) {
        words.push_back(fmt::format("--{}={}", setting.flag, value));
      } else {
        add(setting.flag, value, setting.is_path);
      }
    }
  }
  if (!flags.config.empty()) {
    add("config", flags.config, true);
  }
  return words;
}

}  // namespace hearth::cli
