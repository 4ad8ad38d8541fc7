#include "sim/drill/variation.hpp"

#include "messages/base/text.hpp"
#include "sim/drill/toml_value.hpp"

#include <range/v3/range/conversion.hpp>
#include <range/v3/view/split.hpp>

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <optional>

namespace hearth::drill {
namespace {

constexpr std::size_t variations_max = 64;

std::optional<std::size_t> whole_number_in(std::string_view text) {
  std::size_t number = 0;
  const auto [end, failure] = std::from_chars(text.begin(), text.end(), number);
  return failure == std::errc{} && end == text.end() ? std::optional(number) : std::nullopt;
}

/// Commas in brackets, braces and quotes belong to their value.
std::vector<std::string> listed_values(std::string_view list) {
  std::vector<std::string> values(1);
  int depth = 0;
  bool is_quoted = false;
  for (const char each : list) {
    is_quoted = is_quoted != (each == '"');
    depth += !is_quoted && (each == '[' || each == '{') ? 1 : 0;
    depth -= !is_quoted && (each == ']' || each == '}') ? 1 : 0;
    if (each == ',' && depth == 0 && !is_quoted) {
      values.emplace_back();
    } else {
      values.back() += each;
    }
  }
  return values;
}

TomlValue typed_value(const std::string& text) {
  auto parsed = parse_toml("value = " + text);
  auto* table = std::get_if<TomlTable>(&parsed);
  return table != nullptr && table->size() == 1 ? std::move(table->front().value)
                                                : TomlValue{{}, text};
}

/// A table gains a key that it lacks. Null: `parent` has no such part.
TomlValue* part_of_value(TomlValue& parent, const std::string& key) {
  if (auto* list = std::get_if<TomlArray>(&parent.content)) {
    const auto number = whole_number_in(key).value_or(0);
    return number >= 1 && number <= list->size() ? &list->at(number - 1) : nullptr;
  }
  auto* table = std::get_if<TomlTable>(&parent.content);
  if (table == nullptr || key.empty()) {
    return nullptr;
  }
  const auto found = std::ranges::find(*table, key, &TomlEntry::key);
  return found != table->end()
             ? &found->value
             : &table->emplace_back(TomlEntry{key, parent.place, {parent.place, TomlTable{}}})
                    .value;
}

}  // namespace

Result<std::vector<Variation>> variations_from(std::string_view text) {
  const auto equals = std::min(text.find('='), text.size());
  const auto key = std::string(trim(text.substr(0, equals), " "));
  std::vector<Variation> all;
  for (const auto& listed : listed_values(text.substr(std::min(equals + 1, text.size())))) {
    const auto value = std::string(trim(listed, " "));
    const auto dots = std::min(value.find(".."), value.size());
    const auto first = whole_number_in(value.substr(0, dots));
    const auto last = whole_number_in(value.substr(std::min(dots + 2, value.size())));
    if (first && last && *last < *first) {
      return Error{ErrorCode::value_invalid,
                   fmt::format("write the range as {}..{}", *last, *first)};
    }
    if (!first || !last) {
      all.push_back({key, value});
      continue;
    }
    for (auto number = *first; number <= *last && all.size() <= variations_max; ++number) {
      all.push_back({key, std::to_string(number)});
    }
  }
  if (all.size() > variations_max) {
    return Error{ErrorCode::value_invalid, fmt::format("give at most {} values", variations_max)};
  }
  if (key.find('.') == std::string::npos || std::ranges::count(all, "", &Variation::value) > 0) {
    return Error{ErrorCode::value_invalid,
                 "give a key with its section and its values, such as "
                 "topology.super_peers_per_region=1..4 or method.1.for=10s,30s"};
  }
  return all;
}

std::string vary(TomlTable& root, const Variation& variation) {
  if (variation.key.empty()) {
    return {};
  }
  // A value may be just what the control takes away.
  std::erase_if(root, [](const TomlEntry& entry) { return entry.key == "control"; });
  TomlValue whole{{}, std::move(root)};
  auto* value = &whole;
  for (const auto& key :
       variation.key | ranges::views::split('.') | ranges::to<std::vector<std::string>>()) {
    const auto* list = std::get_if<TomlArray>(&value->content);
    value = part_of_value(*value, key);
    if (value == nullptr) {
      return fmt::format(R"("{}" has no part "{}"{})", variation.key, key,
                         list == nullptr ? ""
                                         : fmt::format(": give the number of an entry there, from "
                                                       "1 to {}",
                                                       list->size()));
    }
  }
  value->content = typed_value(variation.value).content;
  root = std::get<TomlTable>(std::move(whole.content));
  return {};
}

}  // namespace hearth::drill
