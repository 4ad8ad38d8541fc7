#include "nodes/cli/remembered_choices.hpp"

#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/config/repeated_flag.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <fmt/format.h>
#include <string>
#include <utility>
#include <vector>

namespace hearth::cli {
namespace {

/// Empty if the setting does not come from a flag. Folders are made absolute, because the same
/// words name another one in another working folder.
std::vector<std::string> values_of_flag(const Settings& settings, const std::string& name) {
  if (!settings.origin(name).starts_with("--")) {
    return {};
  }
  auto values = settings.list(name);
  for (auto& value : values) {
    if (const auto path = absolute_path(value); path && name != "home.dlna") {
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
    if (!name.empty() && is_flag_overridden(data / choice.file, values_of_flag(settings, name))) {
      write_stderr(
          fmt::format("note: {0} is the same as at the last start, so your later choice in the app "
                      "stays. Change it there, or start once without {0}.\n",
                      settings.origin(name)));
      values[name] = {{}, "default"};
    }
  }
  return Settings(std::move(values));
}

void note_choice_flags(const Settings& settings, const std::filesystem::path& data) {
  for (const auto& choice : home_choices) {
    if (!choice.setting.empty()) {
      note_flag(data / choice.file, values_of_flag(settings, std::string(choice.setting)));
    }
  }
}

}  // namespace hearth::cli
