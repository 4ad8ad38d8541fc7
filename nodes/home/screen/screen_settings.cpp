#include "nodes/home/screen/screen_settings.hpp"

#include "nodes/common/support/config/home_choices.hpp"
#include "storage/input/bounded_json.hpp"

#include <nlohmann/json.hpp>

namespace hearth::screen {

ScreenSettings load_settings(const std::filesystem::path& file) {
  const auto json = input::json_or_null<nlohmann::json>(choice_or_fallback(file));
  const auto is_on = [&json](const char* name) {
    return json.contains(name) && json[name].is_boolean() && json[name].get<bool>();
  };
  return {is_on("shortAddress"), is_on("phonesUseRenderers")};
}

Result<void> save_settings(const std::filesystem::path& file, const ScreenSettings& settings) {
  const nlohmann::ordered_json json{{"version", 1},
                                    {"shortAddress", settings.has_short_address},
                                    {"phonesUseRenderers", settings.lets_phones_use_renderers}};
  return save_choice(file, input::dump_json(json) + "\n");
}

}  // namespace hearth::screen
