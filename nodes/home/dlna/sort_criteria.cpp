#include "nodes/home/dlna/sort_criteria.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/dlna/didl_writer.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::dlna {

namespace {

using home::SortField;

constexpr std::pair<std::string_view, SortField> sortable[] = {
    {"dc:title", SortField::title},
    {"dc:creator", SortField::artist},
    {"dc:date", SortField::date},
    {"upnp:artist", SortField::artist},
    {"upnp:album", SortField::album},
    {"upnp:genre", SortField::genre},
    {"upnp:class", SortField::kind},
    {"upnp:originalDiscNumber", SortField::track},
    {"upnp:originalTrackNumber", SortField::track},
    {"res@duration", SortField::duration},
    {"res@size", SortField::size}};

std::string sort_value(const home::Item& item, SortField field) {
  switch (field) {
    case SortField::title: return item.title;
    case SortField::artist: return item.artist;
    case SortField::album: return item.album;
    case SortField::genre: return item.details.genre;
    case SortField::track: return fmt::format("{:010}{:010}", item.details.disc, item.track);
    case SortField::date: return date_of(item);
    case SortField::added: return fmt::format("{:020}", item.added_at_ms);
    case SortField::duration: return fmt::format("{:020}", item.duration_ms);
    case SortField::size: return fmt::format("{:020}", item.size);
    case SortField::kind: break;
  }
  return std::string(class_of(item).name);
}

}  // namespace

std::string sort_capabilities() {
  std::string list;
  for (const auto& each : sortable) {
    list += fmt::format("{}{}", list.empty() ? "" : ",", each.first);
  }
  return list;
}

std::optional<std::vector<home::SortKey>> parse_sort(std::string_view text) {
  std::vector<home::SortKey> keys;
  for (auto name : http::list_elements(text)) {
    const bool is_descending = name.starts_with('-');
    name.remove_prefix(is_descending || name.starts_with('+') ? 1 : 0);
    // These leave the order as it is, in which episodes follow their numbers.
    if (name.starts_with("microsoft:") || name.starts_with("upnp:episode")) {
      continue;
    }
    const auto* found = std::find_if(std::begin(sortable), std::end(sortable),
                                     [name](const auto& each) { return each.first == name; });
    if (found == std::end(sortable)) {
      return std::nullopt;
    }
    if (keys.size() < home::sort_keys_max) {
      keys.push_back({found->second, is_descending});
    }
  }
  return keys;
}

std::string sort_text(const home::Item& item, const std::vector<home::SortKey>& keys) {
  std::string text;
  for (const auto& key : keys) {
    for (const char c : fold_case(sort_value(item, key.field)).value_or("") + '\0') {
      text += key.is_descending ? static_cast<char>(~c) : c;
    }
  }
  return text;
}

}  // namespace hearth::dlna
