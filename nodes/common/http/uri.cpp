#include "nodes/common/http/uri.hpp"

#include "messages/base/text.hpp"

#include <algorithm>

namespace hearth::http {

std::optional<Query> Query::parse(std::string_view text) {
  Query query;
  for (auto& entry : split_at_any(text, "&")) {
    std::replace(entry.begin(), entry.end(), '+', ' ');
    const auto equals = std::min(entry.find('='), entry.size());
    const auto name = percent_decoded(std::string_view{entry}.substr(0, equals));
    const auto value =
        percent_decoded(std::string_view{entry}.substr(std::min(equals + 1, entry.size())));
    if (!name || !value) {
      return std::nullopt;
    }
    query.entries_.emplace_back(*name, *value);
  }
  return query;
}

std::optional<std::string> Query::find(std::string_view name) const {
  for (const auto& [known, value] : entries_) {
    if (known == name) {
      return value;
    }
  }
  return std::nullopt;
}

std::size_t Query::count(std::string_view name) const {
  return static_cast<std::size_t>(
      std::count_if(entries_.begin(), entries_.end(),
                    [&name](const auto& entry) { return entry.first == name; }));
}

}  // namespace hearth::http
