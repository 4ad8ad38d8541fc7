#include "nodes/home/outside/service_json.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <limits>

namespace hearth::outside {

namespace {

constexpr std::size_t versioned_bytes_max = std::size_t{1} << 20U;

}  // namespace

const Json& member_of(const Json& object, std::string_view name) {
  static const Json none;
  const auto found = object.find(name);
  return found == object.end() ? none : *found;
}

const Json& list_in(const Json& object, std::string_view name) {
  static const Json none = Json::array();
  const auto& list = member_of(object, name);
  return list.is_array() ? list : none;
}

std::string text_in(const Json& object, std::string_view name) {
  const auto& text = member_of(object, name);
  return text.is_string() ? text.get<std::string>() : std::string();
}

std::uint32_t number_in(const Json& object, std::string_view name) {
  const auto& number = member_of(object, name);
  const bool fits = number.is_number_unsigned() &&
                    number.get<std::uint64_t>() <= std::numeric_limits<std::uint32_t>::max();
  return fits ? number.get<std::uint32_t>() : 0;
}

Json load_versioned(const std::filesystem::path& file) {
  const auto text = read_text_file(file, versioned_bytes_max);
  auto object = input::json_or_null<Json>(text ? text.value() : "");
  if (number_in(object, "version") != 1) {
    return {};
  }
  return object;
}

Result<void> save_versioned(const std::filesystem::path& file, Json object) {
  object["version"] = 1;
  const auto text = object.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
  if (text.size() > versioned_bytes_max) {
    return Error{ErrorCode::limit_reached, file.filename().string() + " would exceed 1 MiB"};
  }
  const auto made = make_folder(file.parent_path());
  return made ? write_file(file, text, 0600) : made;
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
