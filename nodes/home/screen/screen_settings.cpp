#include "nodes/home/screen/screen_settings.hpp"

#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"

#include <nlohmann/json.hpp>

namespace hearth::screen {

ScreenSettings load_settings(const std::filesystem::path& file) {
  constexpr std::size_t file_bytes_max = 4096;
  const auto text = read_json_text(file, file_bytes_max);
  const auto json = nlohmann::json::parse(text ? text.value() : "", nullptr, false);
  const auto is_on = [&json](const char* name) {
    return json.contains(name) && json[name].is_boolean() && json[name].get<bool>();
  };
  return {is_on("shortAddress"), is_on("phonesUseRenderers")};
}

Result<void> save_settings(const std::filesystem::path& file, const ScreenSettings& settings) {
  const nlohmann::ordered_json json{{"version", 1},
                                    {"shortAddress", settings.has_short_address},
                                    {"phonesUseRenderers", settings.lets_phones_use_renderers}};
  return write_file(file, json.dump() + "\n", 0600);
}

}  // namespace hearth::screen
