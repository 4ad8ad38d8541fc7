#include "nodes/home/screen/screen_settings.hpp"

#include "nodes/common/support/config/home_choices.hpp"

#include <nlohmann/json.hpp>

namespace hearth::screen {

ScreenSettings load_settings(const std::filesystem::path& file) {
  const auto json = nlohmann::json::parse(choice_or_fallback(file), nullptr, false);
  const auto is_on = [&json](const char* name) {
    return json.contains(name) && json[name].is_boolean() && json[name].get<bool>();
  };
  return {is_on("shortAddress"), is_on("phonesUseRenderers")};
}

Result<void> save_settings(const std::filesystem::path& file, const ScreenSettings& settings) {
  const nlohmann::ordered_json json{{"version", 1},
                                    {"shortAddress", settings.has_short_address},
                                    {"phonesUseRenderers", settings.lets_phones_use_renderers}};
  return save_choice(file, json.dump() + "\n");
}

}  // namespace hearth::screen
