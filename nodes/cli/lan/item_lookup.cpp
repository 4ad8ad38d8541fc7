#include "nodes/cli/lan/item_lookup.hpp"

#include "messages/base/ids.hpp"
#include "messages/base/names.hpp"
#include "nodes/support/terminal.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <future>
#include <sstream>
#include <vector>

namespace hearth::cli {

namespace {

using Candidates = std::vector<Json>;

constexpr std::size_t candidates_shown_max = 10;

struct TypedPlace {
  std::string home;  ///< Its id.
  std::string rest;
};

Result<TypedPlace> in_online_home(const Json& homes, const std::string& wanted,
                                  const std::string& rest) {
  const auto id = choose_home(homes, wanted);
  if (!id) {
    return id.error();
  }
  for (const auto& each : homes) {
    if (text_at(each, "id") == id.value() && !flag_at(each, "online")) {
      return Error{ErrorCode::home_offline,
                   fmt::format("the home {} is offline: check that it is running and online",
                               text_at(each, "name"))};
    }
  }
  return TypedPlace{id.value(), trimmed_name(rest)};
}

bool names_home(const Json& homes, const std::string& text) {
  const auto chosen = choose_home(homes, text);
  return !text.empty() && (chosen || chosen.error().code == ErrorCode::value_invalid);
}

/// Names of homes and titles may both contain a colon.
Result<TypedPlace> split_place(const Json& homes, const std::string& home,
                               const std::string& typed) {
  for (auto at = typed.find(':'); at != std::string::npos; at = typed.find(':', at + 1)) {
    if (names_home(homes, typed.substr(0, at))) {
      return in_online_home(homes, typed.substr(0, at), typed.substr(at + 1));
    }
  }
  return in_online_home(homes, home, typed);
}

std::string kind_word(const Json& item) {
  const auto word = text_at(item, item.contains("collection") ? "collection" : "kind");
  return word == "container" ? "folder" : (word == "playlistFile" ? "playlist" : word);
}

Candidates with_title(const Candidates& all, const std::string& title) {
  const auto found =
      match_by_name(all, title, [](const Json& each) { return text_at(each, "title"); });
  return found.empty()
             ? match_by_name(all, title, [](const Json& each) { return text_at(each, "fileName"); })
             : found;
}

Result<LocatedItem> only_candidate(const TypedPlace& place, const Candidates& found) {
  if (found.size() == 1) {
    return LocatedItem{place.home, text_at(found.front(), "id")};
  }
  if (found.empty()) {
    return Error{
        ErrorCode::item_unknown,
        fmt::format("nothing is called \"{}\": see `hearth homes` and `hearth library ls -r`",
                    place.rest)};
  }
  auto detail = fmt::format(
      "\"{}\" matches several items; give an id or a path, or add the artist:", place.rest);
  for (std::size_t i = 0; i < std::min(found.size(), candidates_shown_max); ++i) {
    const auto artist = text_at(found[i], "artist");
    const auto file = text_at(found[i], "fileName");
    detail += '\n' + printable(fmt::format("  {}  {:<8}  {}{}{}", text_at(found[i], "id"),
                                           kind_word(found[i]), text_at(found[i], "title"),
                                           artist.empty() ? "" : " - " + artist,
                                           file.empty() ? "" : fmt::format(" ({})", file)));
  }
  return Error{ErrorCode::value_invalid,
               detail + (found.size() > candidates_shown_max ? "\n  and more" : "")};
}

Result<Candidates> candidates_in(const Result<Json>& page) {
  return page ? Result<Candidates>(list_at(page.value(), "items").get<Candidates>()) : page.error();
}

/// It browses step by step, because a guest may not look up paths.
Result<Candidates> at_path(const ApiClient& api, const TypedPlace& place, bool folders_only) {
  Candidates found;
  std::istringstream steps(place.rest);
  for (std::string step; std::getline(steps, step, '/');) {
    if (step.empty()) {
      continue;
    }
    const auto parent = found.empty() ? "" : "parent=" + text_at(found.front(), "id");
    auto children = candidates_in(all_pages(api, "/homes/" + place.home + "/items", parent));
    if (!children) {
      return children;
    }
    if (folders_only || !steps.eof()) {
      std::erase_if(children.value(), [](const Json& each) { return kind_word(each) != "folder"; });
    }
    found = with_title(children.value(), step);
    if (found.size() != 1) {
      break;
    }
  }
  return found;
}

void mention_folders(const Json& chosen, const Candidates& namesakes) {
  for (const auto& each : namesakes) {
    if (kind_word(each) == "folder") {
      fmt::print(stderr, "Using the {}. For the folder of that name, give its id: {}\n",
                 printable(kind_word(chosen)), printable(text_at(each, "id")));
    }
  }
}

/// A whole title beats words. An album, artist or playlist beats the folder and the tracks that
/// carry its name.
Result<Candidates> by_title(const ApiClient& api, const TypedPlace& place) {
  const auto path =
      fmt::format("/homes/{}/search?limit=500&q={}", place.home, url_encoded(place.rest));
  std::vector<std::future<Result<Json>>> searches;
  for (const auto* view : {"&view=albums", "&view=playlists", "&view=artists", ""}) {
    searches.push_back(
        std::async(std::launch::async, [&api, target = path + view] { return api.get(target); }));
  }
  Candidates lists;
  Candidates files;
  for (auto& search : searches) {
    auto found = candidates_in(search.get());
    if (found) {
      auto& group = &search == &searches.back() ? files : lists;
      group.insert(group.end(), found.value().begin(), found.value().end());
    } else if (found.error().code != ErrorCode::home_outdated) {
      return found;
    }
  }
  const auto named_lists = with_title(lists, place.rest);
  const auto named_files = with_title(files, place.rest);
  if (named_lists.size() == 1) {
    mention_folders(named_lists.front(), named_files);
  }
  for (const auto& tier : {named_lists, named_files, lists}) {
    if (!tier.empty()) {
      return tier;
    }
  }
  return files;
}

}  // namespace

Result<LocatedItem> locate_folder(const ApiClient& api, const Json& homes,
                                  const std::string& typed) {
  const bool is_whole = names_home(homes, typed);
  const auto place = is_whole ? in_online_home(homes, typed, "") : split_place(homes, "", typed);
  if (!place) {
    return place.error();
  }
  const auto& rest = place.value().rest;
  if (is_whole || ItemId::parse(rest)) {
    return LocatedItem{place.value().home, rest};
  }
  // An empty shell variable must not show the whole library.
  if (rest.find_first_not_of('/') == std::string::npos) {
    return Error{ErrorCode::value_invalid, "the folder is empty: give HOME:FOLDER, or only HOME"};
  }
  const auto found = at_path(api, place.value(), true);
  if (found && found.value().empty()) {
    const auto colon = rest == trimmed_name(typed) ? rest.find(':') : std::string::npos;
    return Error{
        ErrorCode::item_unknown,
        colon != std::string::npos
            ? fmt::format("no home is called \"{}\": see `hearth homes`", rest.substr(0, colon))
            : fmt::format("the home has no folder \"{}\": give its whole path from the library's "
                          "root, as `hearth library ls -r` prints it",
                          rest)};
  }
  return found ? only_candidate(place.value(), found.value()) : found.error();
}

Result<LocatedItem> locate_item(const ApiClient& api, const std::string& home,
                                const std::string& typed) {
  const auto homes = api.get("/homes");
  const auto split =
      homes ? split_place(list_at(homes.value(), "homes"), home, typed) : homes.error();
  if (!split) {
    return split.error();
  }
  const auto& place = split.value();
  if (place.rest.empty() || ItemId::parse(place.rest)) {
    return LocatedItem{place.home, place.rest};
  }
  const bool looks_like_path = place.rest.find('/') != std::string::npos;
  auto found = looks_like_path ? at_path(api, place, false) : by_title(api, place);
  if (found && found.value().empty()) {
    found = looks_like_path ? by_title(api, place) : at_path(api, place, false);
  }
  return found ? only_candidate(place, found.value()) : found.error();
}

}  // namespace hearth::cli
