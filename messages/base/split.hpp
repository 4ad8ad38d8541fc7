#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace hearth {

/// Splits `text` at any of `separators`, and leaves out empty parts.
[[nodiscard]] inline std::vector<std::string> split_at_any(std::string_view text,
                                                           std::string_view separators) {
  std::vector<std::string> parts;
  for (auto start = text.find_first_not_of(separators); start != std::string_view::npos;) {
    const auto end = text.find_first_of(separators, start);
    parts.emplace_back(text.substr(start, end - start));
    start = text.find_first_not_of(separators, end);
  }
  return parts;
}

}  // namespace hearth
