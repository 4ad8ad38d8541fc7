#pragma once
// Reads JSON that may have any shape: what is missing, null or of another type is empty or zero.
// `Json` is nlohmann's `json` or `ordered_json`.

#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <string>
#include <string_view>

namespace hearth::tolerant {

template <class Json>
[[nodiscard]] const Json& member_of(const Json& object, std::string_view name) {
  static const Json none;
  const auto found = object.find(name);
  return found == object.end() ? none : *found;
}

template <class Json>
[[nodiscard]] const Json& list_in(const Json& object, std::string_view name) {
  static const Json none = Json::array();
  const auto& list = member_of(object, name);
  return list.is_array() ? list : none;
}

template <class Json>
[[nodiscard]] std::string text_in(const Json& object, std::string_view name) {
  const auto& text = member_of(object, name);
  return text.is_string() ? text.template get<std::string>() : std::string();
}

/// Also takes a number, as which old servers write a title such as "1999".
template <class Json>
[[nodiscard]] std::string text_or_digits_in(const Json& object, std::string_view name) {
  const auto& value = member_of(object, name);
  return value.is_number() ? input::dump_json(value) : text_in(object, name);
}

/// For ids and versions: a fraction, or a number that does not fit, is zero.
template <class Json>
[[nodiscard]] std::uint32_t number_in(const Json& object, std::string_view name) {
  const auto& value = member_of(object, name);
  const auto number = value.is_number_unsigned() ? value.template get<std::uint64_t>() : 0;
  return number <= std::numeric_limits<std::uint32_t>::max() ? static_cast<std::uint32_t>(number)
                                                             : 0;
}

/// For amounts: any number, rounded down and clamped to the range from 0 to `most`.
template <class Json>
[[nodiscard]] std::uint64_t amount_in(const Json& object, std::string_view name,
                                      double most = 1e9) {
  const auto& value = member_of(object, name);
  return static_cast<std::uint64_t>(
      value.is_number() ? std::clamp(value.template get<double>(), 0.0, most) : 0);
}

}  // namespace hearth::tolerant
