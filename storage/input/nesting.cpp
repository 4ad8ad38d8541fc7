#include "storage/input/nesting.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::input {
namespace {

/// The position of the last quote of the string that opens at `start`, or the size of the text.
std::size_t end_of_string(std::string_view text, std::size_t start) {
  const char quote = text[start];
  const std::string triple(3, quote);
  const bool is_multiline = text.substr(start).starts_with(triple);
  for (auto at = start + (is_multiline ? 3 : 1); at < text.size(); ++at) {
    if (text[at] == '\\' && quote == '"') {
      ++at;
    } else if (text[at] == quote && !is_multiline) {
      return at;
    } else if (text[at] == quote && text.substr(at).starts_with(triple)) {
      // The content may itself end in quotes.
      return std::min(text.find_first_not_of(quote, at), text.size()) - 1;
    }
  }
  return text.size();
}

SyntaxProblem problem_after(std::string_view before, std::string what) {
  const auto line_start = before.rfind('\n') + 1;
  return {static_cast<std::uint32_t>(std::count(before.begin(), before.end(), '\n') + 1),
          static_cast<std::uint32_t>(before.size() - line_start + 1), std::move(what)};
}

}  // namespace

std::optional<SyntaxProblem> find_deep_nesting(std::string_view text, std::size_t tables_max) {
  std::size_t tables = 0;
  int levels = 0;
  int key_parts = 1;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if ((text[at] == '[' || text[at] == '.') && ++tables > tables_max) {
      return problem_after(
          text.substr(0, at),
          fmt::format("more than the limit of {} tables, arrays and dots", tables_max));
    }
    switch (text[at]) {
      case '"':
      case '\'': at = end_of_string(text, at); break;
      case '#': at = std::min(text.find('\n', at), text.size()) - 1; break;
      case '[':
      case '{': ++levels; break;
      case ']':
      case '}': --levels; break;
      case '.': ++key_parts; break;
      case '=':
      case ',':
      case '\n': key_parts = 1; break;
      default: break;
    }
    if (levels > nesting_max || key_parts > nesting_max) {
      return problem_after(text.substr(0, at),
                           fmt::format("nested deeper than the limit of {} levels", nesting_max));
    }
  }
  return std::nullopt;
}

bool is_plain_xml(std::string_view text) {
  constexpr std::size_t attributes_max = 1024;
  std::size_t attributes = 0;
  for (auto at = text.find('='); at != std::string_view::npos; at = text.find('=', at + 1)) {
    const auto value = text.find_first_not_of(" \t\r\n", at + 1);
    if (value != std::string_view::npos && (text[value] == '"' || text[value] == '\'')) {
      ++attributes;
    }
  }
  // A zero byte would be a sign of UTF-16, in which both could hide.
  return attributes <= attributes_max && text.find('\0') == std::string_view::npos &&
         text.find("<!DOCTYPE") == std::string_view::npos;
}

}  // namespace hearth::input
