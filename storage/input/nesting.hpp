#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::input {

/// The most levels of brackets and braces, and the most parts of one dotted key.
inline constexpr int nesting_max = 32;

struct SyntaxProblem {
  std::uint32_t line = 1;
  std::uint32_t column = 1;
  std::string what;
};

/// Finds the first place where TOML or JSON text exceeds `nesting_max`. Call it before a parser
/// builds a tree: toml++ does not limit dotted keys, and walks its tree by recursion.
/// `tables_max` limits the opening brackets and the dots, each of which may name a table.
[[nodiscard]] std::optional<SyntaxProblem> find_deep_nesting(std::string_view text,
                                                             std::size_t tables_max = SIZE_MAX);

/// Whether libxml2 reads this UTF-8 text in linear time. It must have no document type, which may
/// define entities, and at most 1,024 attributes, which libxml2 compares with each other.
[[nodiscard]] bool is_plain_xml(std::string_view text);

}  // namespace hearth::input
