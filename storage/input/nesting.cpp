#include "storage/input/nesting.hpp"

#include <algorithm>
#include <fmt/format.h>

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

SyntaxProblem too_deep_after(std::string_view before) {
  const auto line_start = before.rfind('\n') + 1;
  return {static_cast<std::uint32_t>(std::count(before.begin(), before.end(), '\n') + 1),
          static_cast<std::uint32_t>(before.size() - line_start + 1),
          fmt::format("nested deeper than the limit of {} levels", nesting_max)};
}

}  // namespace

std::optional<SyntaxProblem> find_deep_nesting(std::string_view text) {
  int levels = 0;
  int key_parts = 1;
  for (std::size_t at = 0; at < text.size(); ++at) {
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
      return too_deep_after(text.substr(0, at));
    }
  }
  return std::nullopt;
}

}  // namespace hearth::input
