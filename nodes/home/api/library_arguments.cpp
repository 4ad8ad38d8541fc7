#include "nodes/home/api/library_arguments.hpp"

#include "messages/base/limits.hpp"
#include "messages/base/text.hpp"
#include "messages/home/access_messages.hpp"
#include "messages/home/views.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/api/page_arguments.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <fmt/format.h>
#include <limits>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

namespace hearth::gateway {

namespace {

/// In the order of `home::SortField`.
constexpr std::array<std::string_view, 10> sort_names{
    "title", "artist", "album", "genre", "track", "date", "added", "duration", "size", "kind"};

Result<ItemId> view_named(const std::string& typed) {
  auto name = ascii_lower(http::trimmed(typed));
  std::ranges::replace_if(
      name, [](char c) { return c == '_' || c == ' '; }, '-');
  std::string known;
  for (const auto& each : home::view_names) {
    if (each.name == (name == "favorites" ? "favourites" : name)) {
      return home::view_id(each.view);
    }
    known += fmt::format("{}{}", known.empty() ? "" : ", ", each.name);
  }
  return Error{ErrorCode::not_found, "there is no such view: use one of " + known};
}

/// The name for the view `resume` with `ListOptions::continues`.
constexpr std::string_view continue_name = "continue";

std::string view_name_in(const http::Query& query, const http::PathValues& values) {
  return values.contains("view") ? values.at("view") : query.find("view").value_or("");
}

Result<ItemId> container_of(const http::Query& query, const http::PathValues& values) {
  const auto view = view_name_in(query, values);
  const auto parent = query.find("parent").value_or("");
  if (!view.empty() && !parent.empty()) {
    return Error{ErrorCode::value_invalid, "give a view or a parent, not both"};
  }
  if (view == continue_name) {
    return home::view_id(home::View::resume);
  }
  return !view.empty() ? view_named(view) : parent.empty() ? ItemId{} : item_of(parent);
}

/// Each of the flags is another way to write one value of `like`: see `home::like_of`.
Result<ItemId> like_in(const http::Query& query) {
  HEARTH_TRY_VALUE(like, query.find("like") ? item_of(*query.find("like")) : ItemId{});
  for (const auto& [name, view] : {std::pair("music", home::View::songs),
                                   {"folders", home::View::photos},
                                   {"stills", home::View::recent}}) {
    HEARTH_TRY_VALUE(is_set, flag_in(query, name));
    if (is_set && !std::exchange(like, home::view_id(view)).is_zero()) {
      return Error{ErrorCode::value_invalid, "give only one of like, music, folders and stills"};
    }
  }
  return like;
}

Result<home::FilmFilter> film_filter_in(const http::Query& query) {
  const auto text_of = [&query](std::string_view name) {
    return std::string(http::trimmed(query.find(name).value_or("")));
  };
  HEARTH_TRY_VALUE(unwatched, flag_in(query, "unwatched"));
  home::FilmFilter filter{unwatched, text_of("genre"), text_of("collection")};
  for (const auto* name : {&filter.genre, &filter.collection}) {
    if (name->size() > limits::name_bytes_max || !is_utf8(*name)) {
      return Error{ErrorCode::value_invalid, "a genre or a collection is up to 256 bytes of UTF-8"};
    }
  }
  return filter;
}

Result<home::BrowseItems> listing_of(const PageArguments& given, const http::PathValues& values) {
  const auto& query = given.query;
  HEARTH_TRY_VALUE(parent, container_of(query, values));
  HEARTH_TRY_VALUE(offset, number_in(query, "offset", 0, std::numeric_limits<std::int32_t>::max()));
  HEARTH_TRY_VALUE(sort, sort_keys_of(query.find("sort").value_or("")));
  if (offset != 0 && !given.cursor.empty()) {
    return Error{ErrorCode::value_invalid, "give a cursor or an offset, not both"};
  }
  HEARTH_TRY_VALUE(like, like_in(query));
  HEARTH_TRY_VALUE(seed, number_in(query, "seed", 0, std::numeric_limits<std::uint32_t>::max()));
  HEARTH_TRY_VALUE(filter, film_filter_in(query));
  const bool counts = query.find("offset").has_value();
  home::ListOptions options{offset, sort, counts, true};
  // "stills" is for folders, and a view would take it for its subject.
  if (like != home::view_id(home::View::recent) || !home::view_with_id(parent)) {
    home::set_like(options, like);
  }
  options.seed = seed;
  options.filter = filter;
  options.continues = view_name_in(query, values) == continue_name;
  return home::BrowseItems{parent, given.cursor, given.limit, std::move(options)};
}

}  // namespace

Result<bool> flag_in(const http::Query& query, std::string_view name) {
  constexpr std::array<std::string_view, 4> yes{"", "true", "1", "yes"};
  constexpr std::array<std::string_view, 3> no{"false", "0", "no"};
  const auto text = ascii_lower(http::trimmed(query.find(name).value_or("false")));
  const bool is_set = std::ranges::count(yes, text) != 0;
  if (!is_set && std::ranges::count(no, text) == 0) {
    return Error{ErrorCode::value_invalid, fmt::format("{} is neither true nor false", name)};
  }
  return is_set;
}

Result<std::vector<home::SortKey>> sort_keys_of(std::string_view text) {
  std::vector<home::SortKey> keys;
  while (!text.empty()) {
    const auto comma = std::min(text.find(','), text.size());
    const auto key = ascii_lower(http::trimmed(text.substr(0, comma)));
    text.remove_prefix(std::min(comma + 1, text.size()));
    const bool is_descending = key.starts_with('-');
    const auto* field =
        std::ranges::find(sort_names, std::string_view(key).substr(is_descending ? 1 : 0));
    if (field == sort_names.end() || keys.size() == home::sort_keys_max) {
      return Error{ErrorCode::value_invalid,
                   fmt::format("sort takes up to {} of {}; a minus before one reverses it",
                               home::sort_keys_max, fmt::join(sort_names, ", "))};
    }
    keys.push_back({static_cast<home::SortField>(field - sort_names.begin()), is_descending});
  }
  return keys;
}

Result<NodeId> home_of(const http::PathValues& values) {
  if (const auto home = NodeId::parse(values.at("home"))) {
    return *home;
  }
  return Error{ErrorCode::home_unknown, "no home has this id"};
}

Result<ItemId> item_of(const std::string& text) {
  const auto item = ItemId::parse(text);
  if (item && !item->is_zero()) {
    return *item;
  }
  return Error{ErrorCode::item_unknown, "no item has this id"};
}

Error folders_or_everything() {
  return {ErrorCode::value_invalid,
          "either choose some folders, or give the whole library with --everything (in JSON, "
          "\"everything\": true)"};
}

Result<std::optional<std::vector<ItemId>>> person_folders(const nlohmann::json& body) {
  std::vector<ItemId> folders;
  for (const auto& text : body.value("folders", std::vector<std::string>())) {
    const auto folder = item_of(text);
    if (!folder || folders.size() == home::person_folders_max) {
      return Error{ErrorCode::value_invalid, "folders takes the item ids of at most 64 folders"};
    }
    folders.push_back(folder.value());
  }
  const bool is_everything = body.value("everything", false);
  if (is_everything && !folders.empty()) {
    return folders_or_everything();
  }
  return is_everything || !folders.empty() ? std::optional(folders) : std::nullopt;
}

Result<std::uint32_t> number_in(const http::Query& query, std::string_view name,
                                std::uint32_t least, std::uint32_t most) {
  const auto text = query.find(name);
  std::uint32_t number = 0;
  if (!text) {
    return number;
  }
  const auto* end = text->data() + text->size();
  const auto read = std::from_chars(text->data(), end, number);
  if (read.ec != std::errc{} || read.ptr != end || number < least || number > most) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("{} is not a number from {} to {}", name, least, most)};
  }
  return number;
}

Result<home::BrowseItems> browse_question(const http::Request& request,
                                          const http::PathValues& values) {
  HEARTH_TRY_VALUE(given, page_arguments(request));
  return listing_of(given, values);
}

Result<home::SearchItems> search_question(const http::Request& request,
                                          const http::PathValues& values) {
  HEARTH_TRY_VALUE(given, page_arguments(request));
  HEARTH_TRY_VALUE(list, listing_of(given, values));
  auto words = given.query.find("q").value_or("");
  if (words.find_first_not_of(" \t\r\n") == std::string::npos) {
    return Error{ErrorCode::value_invalid, "q is missing or has no words"};
  }
  if (words.size() > limits::query_bytes_max || !is_utf8(words)) {
    return Error{ErrorCode::value_invalid, "q is too long or not UTF-8"};
  }
  list.options.with_missing = false;
  list.options.ranks = true;
  return home::SearchItems{std::move(words), list.cursor, list.limit, list.parent, list.options};
}

}  // namespace hearth::gateway
