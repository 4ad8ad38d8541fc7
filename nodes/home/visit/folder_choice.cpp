#include "nodes/home/visit/folder_choice.hpp"

#include "messages/base/result.hpp"
#include "nodes/home/media/library.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <utility>

namespace hearth::visit {

namespace {

constexpr unsigned path_depth_max = 32;

std::vector<ChosenFolder> whole_homes(const std::vector<client::HomeView>& homes) {
  std::vector<ChosenFolder> own;
  std::vector<ChosenFolder> shared;
  for (const auto& each : homes) {
    (each.owner.is_zero() ? own : shared).push_back({each.home});
  }
  return own.empty() ? shared : own;
}

/// The home's name, and the titles of the folder's ancestors and of the folder.
Task<std::string> folder_path(http::EventLoop& loop, media::Library library, ItemId id,
                              std::string home_name) {
  std::string path;
  unsigned depth = 0;
  for (; !id.is_zero() && depth < path_depth_max; ++depth) {
    const auto item = co_await media::with_deadline(loop, library.show(id));
    if (item.kind != home::ItemKind::container || item.collection != home::Collection::folder) {
      co_return Error{ErrorCode::value_invalid,
                      fmt::format("\"{}\" is no folder: a visit shows folders", item.title)};
    }
    path.insert(0, item.title + (depth == 0 ? "" : "/"));
    id = item.parent;
  }
  co_return home_name + (depth == 0 ? "" : ":") + path;
}

/// Of the tasks that share `earliest`, the one that fails first gives the error. So a silent home
/// does not hide a wrong id.
Task<std::string> with_earliest_error(Task<std::string> task, std::optional<Error>& earliest) {
  auto given = co_await std::move(task).result();
  if (!given) {
    earliest = earliest.value_or(given.error());
    co_return *earliest;
  }
  co_return given;
}

}  // namespace

Scope FolderChoice::scope() const {
  Scope chosen;
  for (const auto& folder : folders) {
    chosen[folder.home].push_back(folder.id);
  }
  for (auto& [id, within] : chosen) {
    if (std::ranges::count(within, ItemId{}) != 0) {
      within.clear();
    }
  }
  return chosen;
}

Task<FolderChoice> check_folders(http::EventLoop& loop, media::MediaSource& source,
                                 std::vector<ChosenFolder> folders) {
  const auto view = co_await media::homes_of(source);
  FolderChoice choice{folders.empty() ? whole_homes(view.homes) : std::move(folders)};
  for (const auto& folder : choice.folders) {
    const auto found = std::ranges::find(view.homes, folder.home, &client::HomeView::home);
    if (found == view.homes.end()) {
      co_return Error{ErrorCode::home_unknown, "no home has this id"};
    }
    choice.homes.push_back(*found);
  }
  if (std::ranges::none_of(choice.homes, &client::HomeView::online)) {
    co_return Error{ErrorCode::home_offline, "no home of this visit is online: see `hearth homes`"};
  }
  std::optional<Error> earliest;
  std::vector<Task<std::string>> paths;
  for (std::size_t i = 0; i < choice.folders.size(); ++i) {
    const auto& folder = choice.folders[i];
    paths.push_back(with_earliest_error(
        folder_path(loop, {source, folder.home}, folder.id, choice.homes[i].name), earliest));
  }
  for (std::size_t i = 0; i < paths.size(); ++i) {
    choice.folders[i].path = co_await std::move(paths[i]);
  }
  co_return choice;
}

}  // namespace hearth::visit
