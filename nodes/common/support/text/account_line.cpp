#include "nodes/common/support/text/account_line.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <fmt/format.h>

namespace hearth {
namespace {

constexpr std::array<std::string_view, 6> words = {"renames", "reads", "answered",
                                                   "failed",  "kept",  "whole"};

/// Takes the next word off `text`.
std::string_view next_word(std::string_view& text) {
  const auto end = std::min(text.find(' '), text.size());
  const auto word = text.substr(0, end);
  text.remove_prefix(std::min(end + 1, text.size()));
  return word;
}

bool read_number(std::string_view& text, std::uint64_t& number) {
  const auto word = next_word(text);
  const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number);
  return error == std::errc{} && end == word.data() + word.size();
}

}  // namespace

std::string to_text(const AccountLine& line) {
  return fmt::format("{} {} {} {} {} {}", words[static_cast<std::size_t>(line.kind)], line.command,
                     line.account, line.length, line.name, line.at.time_since_epoch().count());
}

std::optional<AccountLine> parse_account_line(std::string_view text) {
  const auto kind = std::find(words.begin(), words.end(), next_word(text));
  AccountLine line;
  std::uint64_t at = 0;
  if (kind == words.end() || !read_number(text, line.command) || !read_number(text, line.account) ||
      !read_number(text, line.length) || !read_number(text, line.name) || !read_number(text, at) ||
      !text.empty()) {
    return std::nullopt;
  }
  line.kind = static_cast<AccountLine::Kind>(kind - words.begin());
  line.at = Instant(Instant::duration(at));
  return line;
}

}  // namespace hearth
