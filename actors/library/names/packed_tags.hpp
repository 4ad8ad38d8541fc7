#pragma once

#include "actors/library/names/text_tags.hpp"

#include <string>
#include <string_view>

namespace hearth::home {

/// PackedTags stores a file's metadata tags compactly in one string. A tag is one byte (its index
/// in `text_tags` plus 1) or `other_name` and a name, then the value. Names and values end in NUL.
class PackedTags {
 public:
  struct Tag {
    const TextTag* row = nullptr;  ///< Null for a name that is not in `text_tags`.
    std::string_view name;
    std::string_view value;
  };

  static void append(std::string& packed, const Tag& tag) {
    if (tag.row != nullptr) {
      packed += static_cast<char>(1 + (tag.row - std::begin(text_tags)));
    } else {
      packed.append(1, other_name).append(tag.name.substr(0, tag.name.find('\0'))).append(1, '\0');
    }
    packed.append(tag.value.substr(0, tag.value.find('\0'))).append(1, '\0');
  }

  explicit PackedTags(std::string_view packed) : rest_(packed) {}

  [[nodiscard]] bool has_next() const { return !rest_.empty(); }
  Tag next() {
    const auto mark = rest_.front();
    rest_.remove_prefix(1);
    const auto* row = mark == other_name ? nullptr : &text_tags[mark - 1];
    const auto name = row != nullptr ? row->name : take();
    return {row, name, take()};
  }

 private:
  static constexpr char other_name = 127;
  static_assert(std::size(text_tags) < other_name);

  std::string_view take() {
    const auto field = rest_.substr(0, rest_.find('\0'));
    rest_.remove_prefix(field.size() + 1);
    return field;
  }

  std::string_view rest_;
};

}  // namespace hearth::home
