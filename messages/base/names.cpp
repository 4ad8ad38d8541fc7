#include "messages/base/names.hpp"

#include "messages/base/limits.hpp"
#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"

#include <cstddef>
#include <utf8proc.h>
#include <utility>

namespace hearth {

namespace {

struct NameCharacter {
  utf8proc_int32_t code = 0;
  std::string_view bytes;

  /// Unicode's White_Space property.
  [[nodiscard]] bool is_space() const {
    return utf8proc_category(code) == UTF8PROC_CATEGORY_ZS || (code >= '\t' && code <= '\r') ||
           code == 0x85 || code == 0x2028 || code == 0x2029;
  }
  [[nodiscard]] bool is_invisible() const { return utf8proc_get_property(code)->ignorable != 0; }
};

std::vector<NameCharacter> name_characters(std::string_view name) {
  constexpr utf8proc_int32_t replacement_character = 0xfffd;
  std::vector<NameCharacter> characters;
  while (!name.empty()) {
    utf8proc_int32_t code = 0;
    const auto taken = utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(name.data()),
                                        static_cast<utf8proc_ssize_t>(name.size()), &code);
    const auto size = taken > 0 ? static_cast<std::size_t>(taken) : 1;
    characters.push_back({taken > 0 ? code : replacement_character, name.substr(0, size)});
    name.remove_prefix(size);
  }
  return characters;
}

}  // namespace

std::string trimmed_name(std::string_view name) {
  std::string trimmed;
  std::string gap;
  for (const auto& character : name_characters(name)) {
    if (!character.is_space()) {
      trimmed.append(std::exchange(gap, {})).append(character.bytes);
    } else if (!trimmed.empty()) {
      gap += character.bytes;
    }
  }
  return trimmed;
}

std::string visible_name(std::string_view name) {
  std::string visible;
  std::string gap;
  for (const auto& character : name_characters(name)) {
    if (character.is_space()) {
      gap = visible.empty() ? "" : " ";
    } else if (!character.is_invisible()) {
      visible.append(std::exchange(gap, {})).append(character.bytes);
    }
  }
  return visible;
}

std::string name_key(std::string_view name) {
  const auto visible = visible_name(name);
  return fold_case(visible).value_or(visible);
}

Result<void> check_new_name(std::string_view name) {
  if (name.empty() || name.size() > limits::name_bytes_max) {
    return Error{ErrorCode::value_invalid, "name must have 1 to 256 bytes"};
  }
  if (!is_utf8(name)) {
    return Error{ErrorCode::value_invalid, "name must be UTF-8: check the terminal's encoding"};
  }
  if (mask_controls(name) != name) {
    return Error{ErrorCode::value_invalid,
                 "name must not hold control characters or direction overrides: type it instead of "
                 "pasting it"};
  }
  if (visible_name(name).empty()) {
    return Error{ErrorCode::value_invalid, "name must have a visible character"};
  }
  return {};
}

}  // namespace hearth
