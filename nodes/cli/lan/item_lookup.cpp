#include "nodes/cli/lan/item_lookup.hpp"

#include "messages/base/ids.hpp"
#include "messages/base/names.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <algorithm>
#include <filesystem>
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
  HEARTH_TRY_VALUE(id, choose_home(homes, wanted));
  for (const auto& each : homes) {
    if (text_at(each, "id") == id && !flag_at(each, "online")) {
      return Error{ErrorCode::home_offline,
                   fmt::format("the home {} is offline: check that it is running and online",
                               text_at(each, "name"))};
    }
  }
  return TypedPlace{id, trimmed_name(rest)};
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

Error choice_error(std::string detail, const Candidates& found) {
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
  return choice_error(
      fmt::format("\"{}\" matches several items; give an id or a path, or add the artist:",
                  place.rest),
      found);
}

Result<Candidates> candidates_in(const Result<Json>& page) {
  return page ? Result<Candidates>(list_at(page.value(), "items").get<Candidates>()) : page.error();
}

/// The children of `folder` that may be called `name`. A large folder is searched for them. It is
/// listed only if that finds none, or a film, because a search hides other versions and parts.
Result<Candidates> children_for(const ApiClient& api, const std::string& home,
                                const std::string& folder, const std::string& name,
                                bool folders_only) {
  const auto path = "/homes/" + home;
  const auto parent = folder.empty() ? "" : "parent=" + folder;
  const auto wanted = [folders_only](Result<Candidates> children) {
    if (children && folders_only) {
      std::erase_if(children.value(), [](const Json& each) { return kind_word(each) != "folder"; });
    }
    return children;
  };
  HEARTH_TRY_VALUE(first, api.get(path + "/items?" + parent));
  const auto listed = list_at(first, "items");
  if (listed.empty() || text_at(first, "next").empty()) {
    return wanted(candidates_in(first));
  }
  const auto page =
      api.get(fmt::format("{}/search?limit=500&q={}&{}", path, percent_encoded(name), parent));
  if (auto found = wanted(candidates_in(page)); found && text_at(page.value(), "next").empty()) {
    std::erase_if(found.value(), [&listed](const Json& each) {
      return text_at(each, "parent") != text_at(listed.front(), "parent");
    });
    const auto is_card = [](const Json& each) {
      return each.contains("versions") || each.contains("parts");
    };
    if (!with_title(found.value(), name).empty() && std::ranges::none_of(found.value(), is_card)) {
      return found;
    }
  }
  return wanted(candidates_in(all_pages(api, path + "/items", parent)));
}

/// It browses step by step, because a guest may not look up paths.
Result<Candidates> at_path(const ApiClient& api, const TypedPlace& place, bool folders_only) {
  Candidates found;
  std::istringstream steps(place.rest);
  for (std::string step; std::getline(steps, step, '/');) {
    if (step.empty()) {
      continue;
    }
    const auto folder = found.empty() ? "" : text_at(found.front(), "id");
    HEARTH_TRY_VALUE(children,
                     children_for(api, place.home, folder, step, folders_only || !steps.eof()));
    found = with_title(children, step);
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

struct Matches {
  Candidates lists;  ///< Albums, playlists, artists and series.
  Candidates files;  ///< Files and folders.
};

Result<Matches> search_words(const ApiClient& api, const TypedPlace& place) {
  const auto path =
      fmt::format("/homes/{}/search?limit=500&q={}", place.home, percent_encoded(place.rest));
  std::vector<std::future<Result<Json>>> searches;
  for (const auto* view :
       {"&view=albums", "&view=playlists", "&view=artists", "&view=series", ""}) {
    searches.push_back(
        std::async(std::launch::async, [&api, target = path + view] { return api.get(target); }));
  }
  Candidates lists;
  Candidates files;
  for (auto& search : searches) {
    HEARTH_TRY_VALUE(found, candidates_in(search.get()));
    auto& group = &search == &searches.back() ? files : lists;
    group.insert(group.end(), found.begin(), found.end());
  }
  return Matches{std::move(lists), std::move(files)};
}

/// An album, artist or playlist beats the folder and the tracks that carry its name.
Candidates with_whole_title(const Matches& matches, const std::string& title) {
  const auto named_lists = with_title(matches.lists, title);
  const auto named_files = with_title(matches.files, title);
  if (named_lists.size() == 1) {
    mention_folders(named_lists.front(), named_files);
  }
  return named_lists.empty() ? named_files : named_lists;
}

/// A whole title beats words.
Result<Candidates> by_title(const ApiClient& api, const TypedPlace& place) {
  HEARTH_TRY_VALUE(all, search_words(api, place));
  const auto named = with_whole_title(all, place.rest);
  if (!named.empty()) {
    return named;
  }
  return all.lists.empty() ? all.files : all.lists;
}

/// The item whose path is the longest end of the path of a local file, if it has that file's name
/// and size. A home does not tell where its media folders are.
Result<Candidates> same_as_local_file(const ApiClient& api, const TypedPlace& place) {
  std::error_code failure;
  const auto file = std::filesystem::absolute(place.rest, failure).lexically_normal();
  const Json size = std::filesystem::file_size(file, failure);
  const auto path = failure ? std::string() : file.string();
  for (auto at = path.find('/'); at != std::string::npos; at = path.find('/', at + 1)) {
    auto found = at_path(api, {place.home, path.substr(at)}, false);
    HEARTH_TRY(found);
    if (!found.value().empty()) {
      std::erase_if(found.value(), [&](const Json& each) {
        return each.value("size", Json()) != size ||
               name_key(text_at(each, "fileName")) != name_key(file.filename().string());
      });
      return found;
    }
  }
  return Candidates{};
}

/// `matches` are those of the words in `place`.
Result<Candidates> exactly_named(const ApiClient& api, const TypedPlace& place,
                                 const Matches& matches) {
  const bool looks_like_path = place.rest.find('/') != std::string::npos;
  auto found = looks_like_path ? at_path(api, place, false)
                               : Result<Candidates>(with_whole_title(matches, place.rest));
  if (found && found.value().empty()) {
    found = looks_like_path ? Result<Candidates>(with_whole_title(matches, place.rest))
                            : at_path(api, place, false);
  }
  if (!found || found.value().size() == 1) {
    return found;
  }
  const auto local = same_as_local_file(api, place);
  return !local || local.value().size() == 1 ? local : found;
}

bool is_artist(const Json& item) {
  return kind_word(item) == "artist";
}

Error no_exact_match(const std::string& typed, const Matches& matches) {
  auto partial = matches.lists;
  partial.insert(partial.end(), matches.files.begin(), matches.files.end());
  if (!partial.empty()) {
    return choice_error(fmt::format("nothing is called exactly \"{}\"; for a link, give the whole "
                                    "title, the path or the id of one of these:",
                                    typed),
                        partial);
  }
  return Error{ErrorCode::item_unknown,
               fmt::format("nothing is called \"{}\": see `hearth homes` and `hearth library ls "
                           "-r`. Paths start inside the media folder, like Films/Holiday.mp4; a "
                           "path on disk works only for a file that the home has scanned",
                           typed)};
}

Result<TypedPlace> typed_place(const ApiClient& api, const std::string& home,
                               const std::string& typed) {
  HEARTH_TRY_VALUE(homes, api.get("/homes"));
  return split_place(list_at(homes, "homes"), home, typed);
}

}  // namespace

Result<LocatedItem> locate_folder(const ApiClient& api, const Json& homes,
                                  const std::string& typed) {
  const bool is_whole = names_home(homes, typed);
  HEARTH_TRY_VALUE(place,
                   is_whole ? in_online_home(homes, typed, "") : split_place(homes, "", typed));
  const auto& rest = place.rest;
  if (is_whole || ItemId::parse(rest)) {
    return LocatedItem{place.home, rest};
  }
  // An empty shell variable must not show the whole library.
  if (rest.find_first_not_of('/') == std::string::npos) {
    return Error{ErrorCode::value_invalid, "the folder is empty: give HOME:FOLDER, or only HOME"};
  }
  const auto found = at_path(api, place, true);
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
  return found ? only_candidate(place, found.value()) : found.error();
}

Result<LocatedItem> locate_item(const ApiClient& api, const std::string& home,
                                const std::string& typed) {
  HEARTH_TRY_VALUE(place, typed_place(api, home, typed));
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

Result<LocatedItem> locate_item_to_link(const ApiClient& api, const std::string& home,
                                        const std::string& typed) {
  HEARTH_TRY_VALUE(place, typed_place(api, home, typed));
  if (place.rest.empty() || ItemId::parse(place.rest)) {
    return LocatedItem{place.home, place.rest};
  }
  // A path that names one item needs no search of the whole library.
  if (place.rest.find('/') != std::string::npos) {
    HEARTH_TRY_VALUE(at_that_path, at_path(api, place, false));
    if (at_that_path.size() == 1) {
      return only_candidate(place, at_that_path);
    }
  }
  HEARTH_TRY_VALUE(matches, search_words(api, place));
  auto& lists = matches.lists;
  const auto named = with_title(lists, place.rest);
  const bool names_artist = std::any_of(named.begin(), named.end(), is_artist);
  std::erase_if(lists, is_artist);
  HEARTH_TRY_VALUE(found, exactly_named(api, place, matches));
  if (found.size() > 1) {
    return choice_error(
        fmt::format("\"{}\" matches several items; give an id or a path:", place.rest), found);
  }
  if (!found.empty()) {
    return only_candidate(place, found);
  }
  return names_artist ? Error{ErrorCode::value_invalid,
                              "a link leads to a file, a folder, an album or a playlist: for an "
                              "artist, make a playlist and share that"}
                      : no_exact_match(place.rest, matches);
}

}  // namespace hearth::cli
