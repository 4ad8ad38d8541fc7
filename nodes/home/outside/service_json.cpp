#include "nodes/home/outside/service_json.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::outside {

Json load_versioned(const std::filesystem::path& file) {
  auto object = input::json_or_null<Json>(choice_or_fallback(file));
  if (number_in(object, "version") != 1) {
    return {};
  }
  return object;
}

Result<void> save_versioned(const std::filesystem::path& file, Json object) {
  object["version"] = 1;
  return save_choice(file, input::dump_json(object) + "\n");
}

Result<std::string> read_credential(std::string_view typed, std::string_view what) {
  constexpr std::size_t credential_bytes_max = 1024;
  auto text = normalize_typed(typed);
  if (text.size() > 1 && text.front() == '"' && text.back() == '"') {
    text = text.substr(1, text.size() - 2);
  }
  for (const std::string_view scheme : {"Bearer ", "Token "}) {
    text.erase(0, text.starts_with(scheme) ? scheme.size() : 0);
  }
  // It goes into a header, so it must not have a line break.
  if (text.empty() || text.size() > credential_bytes_max ||
      !std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; })) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("this is no {}: copy all of it, and nothing else", what)};
  }
  return text;
}

}  // namespace hearth::outside
