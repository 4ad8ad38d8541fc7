#include "nodes/cli/library/library_commands.hpp"

#include "messages/base/ids.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <poll.h>
#include <utility>
#include <vector>

namespace hearth::cli {

namespace {

constexpr int scan_poll_ms = 200;
constexpr std::chrono::seconds scan_silence_max{10};

std::string text_of(const Json& json, const char* name) {
  return printable(text_at(json, name));
}

void print_json(const LibraryOptions& options, const Json& json) {
  fmt::print(options.out, "{}\n", escape_json_controls(input::dump_json(json)));
}

/// What tells a film, a series or an episode from another of the same title.
std::string film_details_of(const Json& item) {
  std::string text;
  const auto role = text_of(item, item.contains("role") ? "role" : "collection");
  if (item.contains("year") && (role == "film" || role == "series")) {
    text += fmt::format(" ({})", number_at(item, "year"));
  }
  for (const auto* name : {"edition", "series"}) {
    text += item.contains(name) ? " · " + text_of(item, name) : "";
  }
  if (item.contains("episode")) {
    text += fmt::format(" S{:02}E{:02}", number_at(item, "season"), number_at(item, "episode"));
  }
  if (item.contains("episodeCount")) {
    text += fmt::format(" · {} of {} unwatched", number_at(item, "unwatchedCount"),
                        number_at(item, "episodeCount"));
  } else if (item.contains("playCount") && (role == "film" || role == "episode")) {
    text += " · watched";
  }
  return text;
}

std::string line_of(const Json& item, const std::string& folder = {}) {
  const auto kind = text_of(item, item.contains("collection") ? "collection" : "kind");
  auto line =
      fmt::format("{}  {:<9}  {}", text_of(item, "id"), kind == "playlistFile" ? "list file" : kind,
                  folder + text_of(item, "title"));
  for (const auto* name : {"artist", "album"}) {
    const bool is_title = text_of(item, "collection") == name;
    if (const auto text = text_of(item, name); !text.empty() && !is_title) {
      line += " · " + text;
    }
  }
  line += film_details_of(item);
  if (const auto count = number_at(item, "missingCount"); count != 0) {
    line += fmt::format(" ({} missing)", count);
  }
  if (const auto problem = text_of(item, "problem"); !problem.empty()) {
    line += " (" + problem + ")";
  }
  if (flag_at(item, "missing")) {
    return line + " (missing)";
  }
  return item.contains("available") && !flag_at(item, "available") ? line + " (unavailable)" : line;
}

void drop_dead_urls(const LibraryOptions& options, Json& item) {
  if (!options.with_urls && item.is_object()) {
    for (const auto* name : {"mediaUrl", "artUrl", "thumbnailUrl", "posterUrl", "backdropUrl",
                             "transcodeUrl", "hlsUrl", "url"}) {
      item.erase(name);
    }
    if (item.contains("subtitles")) {
      for (auto& track : item["subtitles"]) {
        drop_dead_urls(options, track);
      }
    }
  }
}

void print_items(const LibraryOptions& options, Json page) {
  if (options.json) {
    for (auto& item : page["items"]) {
      drop_dead_urls(options, item);
    }
    print_json(options, page);
    return;
  }
  for (const auto& item : list_at(page, "items")) {
    fmt::print(options.out, "{}\n", line_of(item));
  }
}

Result<Json> chosen_items(const ApiClient& api, const std::string& path, std::string query,
                          const ListChoice& choice) {
  query += choice.view.empty() ? "" : "&view=" + percent_encoded(choice.view);
  query += choice.sort.empty() ? "" : "&sort=" + percent_encoded(choice.sort);
  return choice.limit == 0 ? all_pages(api, path, query)
                           : api.get(fmt::format("{}?{}&limit={}", path, query, choice.limit));
}

/// An item and the titles of the containers above it, each followed by a slash.
struct ListedItem {
  Json item;
  std::string path;
};

/// Lists the items of `top`, each followed by its contents. A container that went while its parent
/// was listed has none.
Result<std::vector<ListedItem>> collect(const ApiClient& api, const std::string& home, Json top) {
  std::vector<ListedItem> items;
  std::vector<ListedItem> waiting;  // a stack: deep libraries are no deep calls
  const auto open = [&](Json& page, const std::string& path) {
    auto& found = page["items"];
    for (auto item = found.rbegin(); item != found.rend(); ++item) {
      waiting.push_back({std::move(*item), path});
    }
  };
  open(top, "");
  while (!waiting.empty()) {
    const auto& next = items.emplace_back(std::move(waiting.back()));
    waiting.pop_back();
    if (text_at(next.item, "kind") != "container") {
      continue;
    }
    auto page = all_pages(api, "/homes/" + home + "/items", "parent=" + text_at(next.item, "id"));
    if (page) {
      open(page.value(), next.path + text_of(next.item, "title") + '/');
    } else if (page.error().code != ErrorCode::item_gone) {
      return page.error();
    }
  }
  return items;
}

/// Prints each item with its path from the root.
Result<void> print_paths(const ApiClient& api, const LibraryOptions& options,
                         const std::string& home, const std::string& container,
                         const std::vector<ListedItem>& items) {
  std::string top;
  for (auto id = container; !id.empty() && top.size() < limits::path_bytes_max;) {
    const auto above = api.get("/homes/" + home + "/items/" + percent_encoded(id));
    if (!above) {
      return above.error();
    }
    top.insert(0, text_of(above.value(), "title") + '/');
    id = text_at(above.value(), "parent");
  }
  for (const auto& [item, path] : items) {
    fmt::print(options.out, "{}\n", line_of(item, top + path));
  }
  return {};
}

Result<Json> wait_for_scan(const ApiClient& api, const std::string& home, std::uint64_t run) {
  ProgressBar bar{"Scanning"};
  auto heard_at = std::chrono::steady_clock::now();
  for (;;) {
    auto scan = api.get("/homes/" + home + "/scan");
    const auto now = std::chrono::steady_clock::now();
    if (scan) {
      heard_at = now;
      // A home that was restarted counts anew, and its first run sees everything.
      run = std::min(run, std::max<std::uint64_t>(1, number_at(scan.value(), "run")));
      if (number_at(scan.value(), "finished") >= run) {
        return scan;
      }
      if (const auto problems = list_at(scan.value(), "problems");
          !problems.empty() && text_at(problems.front(), "reason") == "disk_full") {
        return Error{ErrorCode::disk_full,
                     "the home's disk is full: free some space there, and the scan goes on"};
      }
      bar.show(number_at(scan.value(), "done"), number_at(scan.value(), "total"));
    } else if (now - heard_at > scan_silence_max ||
               kind_of(scan.error().code) != ErrorKind::transient) {
      return scan;
    }
    ::poll(nullptr, 0, scan_poll_ms);
  }
}

void print_scan(const LibraryOptions& options, const Json& scan, const char* period = "") {
  Json result;
  for (const auto* name : {"added", "changed", "removed"}) {
    result[name] = number_at(scan, name);
  }
  result["problems"] = list_at(scan, "problems");
  for (const auto* name : {"skipped", "missing"}) {
    if (scan.contains(name)) {
      result[name] = list_at(scan, name);
    }
  }
  if (options.json) {
    print_json(options, result);
    return;
  }
  fmt::print(options.out, "added {}, changed {}, removed {}{}\n", input::dump_json(result["added"]),
             input::dump_json(result["changed"]), input::dump_json(result["removed"]), period);
  const auto& missing = list_at(scan, "missing");
  for (const auto& problem : result["problems"]) {
    const auto path = text_of(problem, "path");
    // A missing folder gets its own line below, with the exact reason.
    if (std::none_of(missing.begin(), missing.end(),
                     [&path](const Json& each) { return text_of(each, "path") == path; })) {
      const auto reason = text_of(problem, "reason");
      auto detail = text_of(problem, "detail");
      if (detail.empty() && reason == "broken" && path.ends_with(".nsp")) {
        detail = "`hearth playlist create NAME --rules FILE` says why";
      }
      fmt::print(options.out, "{}: {}{}\n", path, reason,
                 detail.empty() ? "" : " (" + detail + ")");
    }
  }
  if (const auto more = number_at(scan, "problemsLeftOut"); more != 0) {
    fmt::print(options.out, "and {} more\n", more);
  }
  for (const auto& skipped : list_at(scan, "skipped")) {
    fmt::print(options.out, "passed over {}: {}\n", number_at(skipped, "count"),
               text_of(skipped, "reason"));
  }
  for (const auto& folder : missing) {
    fmt::print(options.out, "{} is unavailable ({}); items kept until it returns: {}\n",
               text_of(folder, "path"), text_of(folder, "reason"), number_at(folder, "items"));
  }
}

/// Adds the remedy if `ls` failed because it was given a name or a file.
Error with_listing_hint(const ApiClient& api, const std::string& home, const std::string& container,
                        Error error) {
  if (container.empty() ||
      (error.code != ErrorCode::value_invalid && error.code != ErrorCode::item_unknown)) {
    return error;
  }
  if (!ItemId::parse(container)) {
    error.detail = fmt::format(
        "\"{}\" is not an id: give one from `hearth library ls`, or a view as in `--view albums`",
        container);
  } else if (const auto item = api.get("/homes/" + home + "/items/" + percent_encoded(container));
             item && text_at(item.value(), "kind") != "container") {
    error.detail = fmt::format("this is a file: use `hearth library show {}`", container);
  }
  return error;
}

}  // namespace

void print_item(const LibraryOptions& options, Json item) {
  drop_dead_urls(options, item);
  if (options.json) {
    print_json(options, item);
  } else {
    fmt::print(options.out, "{}\n", line_of(item));
  }
}

Result<void> list_homes(const ApiClient& api, const LibraryOptions& options) {
  const auto answer = api.get("/homes");
  if (!answer) {
    return answer.error();
  }
  if (options.json) {
    print_json(options, answer.value());
    return {};
  }
  for (const auto& home : list_at(answer.value(), "homes")) {
    const auto scan = home.is_object() && home.contains("scan") ? home["scan"] : Json{};
    const auto owner =
        home.is_object() && home.contains("owner") ? text_of(home["owner"], "name") : "";
    fmt::print(options.out, "{}  {:<7}  {:<8}  {}{}\n", text_of(home, "id"),
               flag_at(home, "online") ? "online" : "offline", text_of(scan, "state"),
               text_of(home, "name"), owner.empty() ? "" : "@" + owner);
  }
  return {};
}

Result<void> list_library(const ApiClient& api, const LibraryOptions& options,
                          const std::string& container, bool recursive, const ListChoice& choice) {
  const auto home = choose_home(api, options.home);
  if (!home) {
    return home.error();
  }
  auto page = chosen_items(api, "/homes/" + home.value() + "/items",
                           "parent=" + percent_encoded(container), choice);
  if (!page) {
    return with_listing_hint(api, home.value(), container, page.error());
  }
  if (recursive) {
    auto all = collect(api, home.value(), std::exchange(page.value(), {{"items", Json::array()}}));
    if (!all || !options.json) {
      return all ? print_paths(api, options, home.value(), container, all.value()) : all.error();
    }
    for (auto& listed : all.value()) {
      page.value()["items"].push_back(std::move(listed.item));
    }
  }
  print_items(options, std::move(page.value()));
  return {};
}

Result<void> search_library(const ApiClient& api, const LibraryOptions& options,
                            const std::string& words, const ListChoice& choice) {
  const auto home = choose_home(api, options.home);
  if (!home) {
    return home.error();
  }
  auto page = chosen_items(api, "/homes/" + home.value() + "/search", "q=" + percent_encoded(words),
                           choice);
  if (!page) {
    return page.error();
  }
  if (!options.json && list_at(page.value(), "items").empty()) {
    fmt::print(stderr, "Nothing matches \"{}\".\n", printable(words));
  }
  print_items(options, std::move(page.value()));
  return {};
}

Result<void> show_item(const ApiClient& api, const LibraryOptions& options,
                       const std::string& item) {
  const auto home = choose_home(api, options.home);
  if (!home) {
    return home.error();
  }
  auto shown = api.get("/homes/" + home.value() + "/items/" + percent_encoded(item));
  if (!shown) {
    return shown.error();
  }
  drop_dead_urls(options, shown.value());
  if (options.json) {
    print_json(options, shown.value());
    return {};
  }
  const auto print_field = [&options](const std::string& name, const Json& value) {
    fmt::print(options.out, "{:<12}  {}\n", printable(name),
               printable(value.is_string() ? value.get<std::string>() : input::dump_json(value)));
  };
  for (const auto& [name, value] : shown.value().items()) {
    if (name != "tags") {
      print_field(name, value);
      continue;
    }
    for (const auto& [tag, text] : value.items()) {
      if (!shown.value().contains(tag)) {
        print_field(tag, text);
      }
    }
  }
  return {};
}

Result<void> show_library_status(const ApiClient& api, const LibraryOptions& options) {
  const auto home = choose_home(api, options.home);
  const auto scan = home ? api.get("/homes/" + home.value() + "/scan") : home.error();
  if (!scan) {
    return scan.error();
  }
  if (options.json) {
    print_json(options, scan.value());
    return {};
  }
  fmt::print(options.out, "{}: {} of {} files checked\n", text_of(scan.value(), "state"),
             number_at(scan.value(), "done"), number_at(scan.value(), "total"));
  print_scan(options, scan.value(),
             number_at(scan.value(), "finished") > 1
                 ? " between the last rescan and the full scan before it"
                 : " in the scan at start-up");
  return {};
}

Result<void> rescan_library(const ApiClient& api, const LibraryOptions& options) {
  const auto home = choose_home(api, options.home);
  if (!home) {
    return home.error();
  }
  const auto started = api.post("/homes/" + home.value() + "/rescan");
  if (!started) {
    return started.error();
  }
  const auto scan = wait_for_scan(api, home.value(), number_at(started.value(), "run"));
  if (!scan) {
    return scan.error();
  }
  print_scan(options, scan.value());
  return {};
}

}  // namespace hearth::cli
