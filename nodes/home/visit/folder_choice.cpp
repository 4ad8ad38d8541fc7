#include "nodes/home/visit/folder_choice.hpp"

#include "messages/base/result.hpp"
#include "nodes/home/media/reply_deadline.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <memory>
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

class FolderCheck : public std::enable_shared_from_this<FolderCheck> {
 public:
  FolderCheck(http::EventLoop& loop, media::MediaSource& source, std::vector<ChosenFolder> folders,
              media::Reply<FolderChoice> reply)
      : loop_(loop), source_(source), choice_{std::move(folders)}, reply_(std::move(reply)) {}

  void on_homes(const Result<client::HomesView>& view) {
    if (const auto found = find_homes(view); !found) {
      reply_(found.error());
      return;
    }
    unfinished_ = choice_.folders.size();
    for (std::size_t i = 0; i < choice_.folders.size(); ++i) {
      climb(i, choice_.folders[i].id, 0);
    }
  }

 private:
  Result<void> find_homes(const Result<client::HomesView>& view) {
    HEARTH_TRY(view);
    const auto& homes = view.value().homes;
    if (choice_.folders.empty()) {
      choice_.folders = whole_homes(homes);
    }
    for (const auto& folder : choice_.folders) {
      const auto found = std::ranges::find(homes, folder.home, &client::HomeView::home);
      if (found == homes.end()) {
        return Error{ErrorCode::home_unknown, "no home has this id"};
      }
      choice_.homes.push_back(*found);
    }
    if (std::ranges::none_of(choice_.homes, &client::HomeView::online)) {
      return Error{ErrorCode::home_offline, "no home of this visit is online: see `hearth homes`"};
    }
    return {};
  }

  void finish_one() {
    if (--unfinished_ == 0) {
      reply_(choice_);
    }
  }

  /// Puts the title of `id` and those of its ancestors in front of the folder's path.
  void climb(std::size_t index, const ItemId& id, unsigned depth) {
    auto& folder = choice_.folders[index];
    if (id.is_zero() || depth == path_depth_max) {
      folder.path = choice_.homes[index].name + (depth == 0 ? "" : ":") + folder.path;
      finish_one();
      return;
    }
    source_.show(folder.home, id,
                 media::with_deadline<home::Item>(
                     loop_, [self = shared_from_this(), index, depth](const auto& item) {
                       self->on_folder(index, item, depth);
                     }));
  }

  void on_folder(std::size_t index, const Result<home::Item>& answer, unsigned depth) {
    if (!answer) {
      fail(answer.error());
      return;
    }
    const auto& item = answer.value();
    if (item.kind != home::ItemKind::container || item.collection != home::Collection::folder) {
      fail({ErrorCode::value_invalid,
            fmt::format("\"{}\" is no folder: a visit shows folders", item.title)});
      return;
    }
    choice_.folders[index].path.insert(0, item.title + (depth == 0 ? "" : "/"));
    climb(index, item.parent, depth + 1);
  }

  void fail(const Error& error) {
    if (const auto reply = std::exchange(reply_, nullptr)) {
      reply(error);
    }
  }

  http::EventLoop& loop_;
  media::MediaSource& source_;
  FolderChoice choice_;
  media::Reply<FolderChoice> reply_;
  std::size_t unfinished_ = 0;  ///< It never reaches zero after a failure.
};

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

void check_folders(http::EventLoop& loop, media::MediaSource& source,
                   std::vector<ChosenFolder> folders, media::Reply<FolderChoice> reply) {
  const auto check =
      std::make_shared<FolderCheck>(loop, source, std::move(folders), std::move(reply));
  source.homes([check](const Result<client::HomesView>& view) { check->on_homes(view); });
}

}  // namespace hearth::visit
