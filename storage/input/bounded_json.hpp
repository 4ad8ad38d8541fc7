#pragma once
// The reader of all JSON that comes from outside. Whatever the text's shape, it takes time and
// memory in proportion to its size. The caller limits that size.

#include "messages/base/result.hpp"

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::input {

/// `Json` is nlohmann's `json` or `ordered_json`. Of a repeated name, the last value counts.
/// Error: `value_invalid` for a syntax error, for more than `nesting_max` levels, and for values
/// that would fill more than 32 MiB and ten times the text's size. The detail lacks a subject, as
/// in "is not valid JSON at line 2, column 7".
template <class Json>
[[nodiscard]] Result<Json> parse_json(std::string_view text);

/// Null where `parse_json` fails.
template <class Json>
[[nodiscard]] Json json_or_null(std::string_view text);

/// Writes `json`, on one line unless `indent` is given. Bytes that are not UTF-8 become U+FFFD.
/// Unlike nlohmann's `dump` and `parse`, these functions are compiled once for all units.
template <class Json>
[[nodiscard]] std::string dump_json(const Json& json, int indent = -1, bool is_ascii = false);

/// Checks the syntax and the nesting as `parse_json` does, but builds nothing.
[[nodiscard]] Result<void> check_json(std::string_view text);

/// JsonChildren walks the members of an object, or the elements of an array, as pieces of its
/// text. It serves files that are too large for a tree. Other values have no children.
class JsonChildren {
 public:
  struct Child {
    std::string name;  ///< Empty in an array.
    std::string_view value;
  };

  /// `text` has passed `check_json`, or is a `Child::value` of such a text. It must outlive this.
  explicit JsonChildren(std::string_view text);

  [[nodiscard]] std::optional<Child> next();

 private:
  std::string_view rest_;
};

}  // namespace hearth::input
