#include "nodes/cli/remembered_choices.hpp"

#include "messages/base/user_folders.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/config/repeated_flag.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/home/roles/home_settings.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <string>
#include <utility>
#include <vector>

namespace hearth::cli {
namespace {

/// Empty if the setting does not come from a flag. Folders are made absolute, because the same
/// words name another one in another working folder.
std::vector<std::string> values_of_flag(const Settings& settings, const HomeChoice& choice) {
  const std::string name(choice.setting);
  if (!settings.origin(name).starts_with("--")) {
    return {};
  }
  auto values = settings.list(name);
  for (auto& value : values) {
    const bool is_folder = choice.form == HomeChoice::paths || choice.form == HomeChoice::path;
    if (const auto path = absolute_path(value); path && is_folder) {
      value = (path.value() / "").string();
    }
  }
  return values;
}

}  // namespace

Settings without_overridden_flags(const Settings& settings) {
  const std::filesystem::path data = settings.text("node.data");
  auto values = settings.all();
  for (const auto& choice : home_choices) {
    const std::string name(choice.setting);
    if (!name.empty() && is_flag_overridden(data / choice.file, values_of_flag(settings, choice))) {
      write_stderr(
          fmt::format("note: {0} is the same as at the last start, so your later choice in the app "
                      "stays. Change it there, or start once without {0}.\n",
                      settings.origin(name)));
      const auto schema = home_schema();
      values[name] = {std::ranges::find(schema, name, &Setting::name)->fallback, "default"};
    }
  }
  return with_app_settings(Settings(std::move(values)));
}

bool is_flag_remembered(const std::string& name) {
  const auto* choice = std::ranges::find(home_choices, name, &HomeChoice::setting);
  return name == "home.lan" || (choice != home_choices.end() && !choice->is_app_setting());
}

std::string note_on_flags(const Settings& settings) {
  std::string note;
  for (const auto& [name, value] : settings.all()) {
    if (value.origin.starts_with("--") && !name.starts_with("log.") && !is_flag_remembered(name)) {
      const bool is_in_app = std::ranges::count(home_choices, name, &HomeChoice::setting) != 0;
      note += fmt::format("To keep {} for every start, {}set {} in {}.\n", value.origin,
                          is_in_app ? "save it in the app's Settings, or " : "", name,
                          printable((user_folder(UserFolder::config) / "home.toml").string()));
    }
  }
  return note;
}

void note_choice_flags(const Settings& settings, const std::filesystem::path& data) {
  for (const auto& choice : home_choices) {
    if (!choice.setting.empty()) {
      note_flag(data / choice.file, values_of_flag(settings, choice));
    }
  }
}

}  // namespace hearth::cli
