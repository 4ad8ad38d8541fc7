#include "actors/library/names/name_pattern.hpp"

#include "messages/base/check.hpp"

#include <algorithm>
#include <charconv>
#include <unicode/uregex.h>
#include <unicode/utext.h>

namespace hearth::home {

namespace {

/// Patterns search only this many bytes. That covers most file names, and limits backtracking.
constexpr std::size_t searched_bytes_max = 512;

using Utf8Text = std::unique_ptr<UText, decltype(&utext_close)>;

Utf8Text open_utf8(std::string_view text, UErrorCode& status) {
  return {utext_openUTF8(nullptr, text.data(), static_cast<std::int64_t>(text.size()), &status),
          &utext_close};
}

}  // namespace

std::uint32_t NameMatch::number(std::size_t group) const {
  std::uint32_t value = 0;
  const auto text = groups.at(group);
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

NamePattern::NamePattern(std::string_view expression) {
  auto status = U_ZERO_ERROR;
  const auto text = open_utf8(expression, status);
  compiled_.reset(uregex_openUText(text.get(), UREGEX_CASE_INSENSITIVE, nullptr, &status),
                  &uregex_close);
  HEARTH_CHECK(U_SUCCESS(status) != 0);
}

std::optional<NameMatch> NamePattern::find(std::string_view text) const {
  auto status = U_ZERO_ERROR;
  const auto input = open_utf8(text.substr(0, searched_bytes_max), status);
  const std::unique_ptr<URegularExpression, decltype(&uregex_close)> search(
      uregex_clone(compiled_.get(), &status), &uregex_close);
  uregex_setUText(search.get(), input.get(), &status);
  if (uregex_findNext(search.get(), &status) == 0) {
    return std::nullopt;
  }
  NameMatch match;
  for (int group = 0; group <= uregex_groupCount(search.get(), &status); ++group) {
    const auto begin =
        static_cast<std::size_t>(std::max(uregex_start(search.get(), group, &status), 0));
    const auto end =
        static_cast<std::size_t>(std::max(uregex_end(search.get(), group, &status), 0));
    match.groups.push_back(text.substr(begin, end - begin));
    if (group == 0) {
      match.before = text.substr(0, begin);
      match.after = text.substr(end);
    }
  }
  return match;
}

}  // namespace hearth::home
