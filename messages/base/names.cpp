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

/// Takes the first character off `name`, which is not empty.
NameCharacter take_name_character(std::string_view& name) {
  constexpr utf8proc_int32_t replacement_character = 0xfffd;
  utf8proc_int32_t code = 0;
  const auto taken = utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(name.data()),
                                      static_cast<utf8proc_ssize_t>(name.size()), &code);
  const auto bytes = name.substr(0, taken > 0 ? static_cast<std::size_t>(taken) : 1);
  name.remove_prefix(bytes.size());
  return {taken > 0 ? code : replacement_character, bytes};
}

/// Stops at the first one, since a directory's leader checks the name of every command.
bool has_visible_character(std::string_view name) {
  while (!name.empty()) {
    const auto character = take_name_character(name);
    if (!character.is_space() && !character.is_invisible()) {
      return true;
    }
  }
  return false;
}

}  // namespace

std::string trimmed_name(std::string_view name) {
  std::string trimmed;
  std::string gap;
  while (!name.empty()) {
    const auto character = take_name_character(name);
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
  while (!name.empty()) {
    const auto character = take_name_character(name);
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
  if (name.size() > limits::name_bytes_max) {
    return Error{ErrorCode::value_invalid, "the name is too long: shorten it to 256 bytes"};
  }
  if (!is_utf8(name)) {
    return Error{ErrorCode::value_invalid, "name must be UTF-8: check the terminal's encoding"};
  }
  if (mask_controls(name) != name) {
    return Error{ErrorCode::value_invalid,
                 "name must not hold control characters or direction overrides: type it instead of "
                 "pasting it"};
  }
  if (!has_visible_character(name)) {
    return Error{ErrorCode::value_invalid, "the name is empty: type a name"};
  }
  return {};
}

}  // namespace hearth
