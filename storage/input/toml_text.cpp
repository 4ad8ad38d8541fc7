#include "storage/input/toml_text.hpp"

#include <string>
#include <utility>

namespace hearth::input {

std::variant<toml::table, SyntaxProblem> parse_toml(std::string_view text) {
  if (auto problem = find_deep_nesting(text)) {
    return std::move(*problem);
  }
  try {
    return toml::parse(text);
  } catch (const toml::parse_error& error) {
    const auto& place = error.source().begin;
    return SyntaxProblem{place.line, place.column, std::string(error.description())};
  }
}

}  // namespace hearth::input
