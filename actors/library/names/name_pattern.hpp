#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

struct URegularExpression;

namespace hearth::home {

/// A match of a `NamePattern`. Its views point into the text that was searched.
struct NameMatch {
  std::string_view before;
  std::string_view after;
  std::vector<std::string_view> groups;  ///< The whole match, then each group, empty if unmatched.

  /// Parses the leading digits of the regular expression's capture group `group`. Zero if none.
  [[nodiscard]] std::uint32_t number(std::size_t group) const;
};

/// NamePattern is a case-insensitive ICU regular expression. Threads may share it.
class NamePattern {
 public:
  /// Precondition: `expression` is valid.
  explicit NamePattern(std::string_view expression);

  /// The first match in the first 512 bytes of `text`, which is UTF-8.
  [[nodiscard]] std::optional<NameMatch> find(std::string_view text) const;

 private:
  std::shared_ptr<const URegularExpression> compiled_;
};

}  // namespace hearth::home
