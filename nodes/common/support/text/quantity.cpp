#include "nodes/common/support/text/quantity.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <charconv>
#include <limits>

namespace hearth {
namespace {

std::optional<std::uint64_t> scaled_decimal(std::string_view number, std::uint64_t factor) {
  std::uint64_t whole = 0;
  const auto read = std::from_chars(number.data(), number.data() + number.size(), whole);
  auto decimals = number.substr(static_cast<std::size_t>(read.ptr - number.data()));
  // The smallest unit has no fractions: "1.500" probably means 1500.
  if (read.ec != std::errc{} || (!decimals.empty() && (factor == 1 || decimals.rfind('.') != 0))) {
    return std::nullopt;
  }
  std::uint64_t fraction = 0;
  for (; decimals.size() > 1; decimals.remove_suffix(1)) {
    fraction = (fraction + factor * static_cast<std::uint64_t>(decimals.back() - '0')) / 10;
  }
  if (whole > (std::numeric_limits<std::uint64_t>::max() - fraction) / factor) {
    return std::nullopt;
  }
  return whole * factor + fraction;
}

}  // namespace

std::optional<std::uint64_t> parse_quantity(std::string_view typed, const UnitFactors& factors) {
  const auto text = fold_case(normalize_typed(typed)).value_or("");
  const auto number_size = std::min(text.find_first_not_of("0123456789."), text.size());
  const auto unit = factors.find(normalize_typed(text.substr(number_size)));
  return unit == factors.end() ? std::nullopt
                               : scaled_decimal(text.substr(0, number_size), unit->second);
}

std::optional<std::uint64_t> parse_bytes(std::string_view text) {
  UnitFactors factors{{"", 1}, {"b", 1}};
  std::uint64_t decimal = 1;
  std::uint64_t binary = 1;
  for (const std::string prefix : {"k", "m", "g", "t", "p"}) {
    decimal *= 1000;
    binary *= 1024;
    factors.insert({{prefix, decimal}, {prefix + "b", decimal}, {prefix + "ib", binary}});
  }
  return parse_quantity(text, factors);
}

std::optional<std::uint64_t> parse_rate(std::string_view text) {
  auto amount = normalize_typed(text);
  const auto strip = [&amount](std::string_view suffix) {
    const auto same = [](char lower, char typed) { return lower == ascii_lower(typed); };
    const bool found = amount.size() >= suffix.size() &&
                       std::equal(suffix.rbegin(), suffix.rend(), amount.rbegin(), same);
    amount.resize(amount.size() - (found ? suffix.size() : 0));
    return found;
  };
  const bool is_ambiguous = amount.ends_with("BPS");
  const bool has_time = strip("/s") || strip("/sec");
  const bool is_abbreviated = !has_time && strip("ps");
  if (is_ambiguous || (!is_abbreviated && (amount.ends_with("mb") || amount.ends_with("gb")))) {
    return std::nullopt;
  }
  const bool is_bits = strip("bit") || strip("bits") || (amount.ends_with('b') && strip("b"));
  if (!is_bits && !strip("byte") && !strip("bytes") && !strip("b")) {
    return std::nullopt;
  }
  const auto count = parse_bytes(amount + "B");
  return count && is_bits ? *count / 8 : count;
}

}  // namespace hearth
