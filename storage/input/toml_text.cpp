#include "storage/input/toml_text.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

namespace hearth::input {

namespace {

bool has_curly_quote(std::string_view text) {
  return std::ranges::any_of(std::array{"“", "”", "„", "‘", "’"},
                             [text](const char* quote) { return text.contains(quote); });
}

/// Whether the line has curly quotes where straight ones belong. The first line is number 1.
bool has_curly_quotes(std::string_view text, std::size_t line) {
  for (; line > 1 && text.contains('\n'); --line) {
    text.remove_prefix(text.find('\n') + 1);
  }
  text = text.substr(0, text.find_first_of("#\n"));
  // A text between straight quotes may hold any, unless a curly one was meant to close it.
  for (auto open = text.find('"'); open != std::string_view::npos; open = text.find('"')) {
    const auto close = text.find('"', open + 1);
    if (close == std::string_view::npos || has_curly_quote(text.substr(0, open))) {
      break;
    }
    text.remove_prefix(close + 1);
  }
  return has_curly_quote(text);
}

}  // namespace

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
    return SyntaxProblem{
        place.line, place.column,
        has_curly_quotes(text, place.line)
            ? "this line has curly quotes, as word processors type them: replace them with \""
            : std::string(error.description())};
  }
}

}  // namespace hearth::input
