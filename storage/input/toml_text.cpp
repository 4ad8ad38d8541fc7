#include "storage/input/toml_text.hpp"

#include <string>
#include <utility>

namespace hearth::input {

std::variant<toml::table, SyntaxProblem> parse_toml(std::string_view text) {
  // toml++ keeps lists of the tables that it has made, and searches them for each table's name.
  constexpr std::size_t tables_max = 65'536;
  if (auto problem = find_deep_nesting(text, tables_max)) {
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
