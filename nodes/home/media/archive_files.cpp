#include "nodes/home/media/archive_files.hpp"

#include "actors/access/hidden_place.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <deque>
#include <fmt/format.h>
#include <map>
#include <set>
#include <span>
#include <utility>

namespace hearth::media {

namespace {

using home::Collection;
using home::Item;

/// File systems allow 255 bytes, and a number may be added.
constexpr std::size_t portable_name_bytes_max = 230;
constexpr std::size_t archive_path_bytes_max = 8192;

std::size_t extension_start(std::string_view name) {
  constexpr std::size_t extension_bytes_max = 8;
  const auto dot = name.rfind('.');
  return dot != std::string_view::npos && name.size() - dot <= extension_bytes_max ? dot
                                                                                   : name.size();
}

/// ArchiveLister browses one container after the other.
class ArchiveLister final {
 public:
  explicit ArchiveLister(Library library) : library_(library) {}

  Task<std::vector<ArchiveFile>> list(const Item& container) {
    for (add(container, {}); !pending_.empty(); finish_folder()) {
      for (Pages pages(library_, {pending_.front().id, "", UINT32_MAX}); co_await pages.next();) {
        co_await take(pages.page.items);
      }
      for (; !companions_.empty(); companions_.pop_front()) {
        if (!member_ids_.contains(companions_.front())) {
          const auto part = co_await library_.show(companions_.front());
          co_await take({&part, 1});
        }
      }
    }
    if (files_.empty()) {
      co_return Error{ErrorCode::item_unknown, "there are no files in this item"};
    }
    co_return std::move(files_);
  }

 private:
  struct Folder {
    ItemId id;
    Collection collection = Collection::folder;
    std::string path;
  };

  void add(const Item& container, const std::string& above) {
    auto path = unique(above, portable_name(container.title), false) + '/';
    pending_.push_back({container.id, container.collection, std::move(path)});
  }

  Result<void> take(std::span<const Item> items) {
    members_.append_range(items);
    for (const auto& item : items) {
      member_ids_.insert(item.id);
      if (pending_.front().collection != Collection::folder) {
        note_companions(item);
      }
    }
    // A page without items counts too, so that no home can keep this going.
    listed_ += std::max<std::size_t>(items.size(), 1);
    if (listed_ > home::playlist_items_max ||
        pending_.front().path.size() > archive_path_bytes_max) {
      return Error{ErrorCode::value_invalid,
                   "an archive holds at most 10000 items: download smaller folders"};
    }
    if (std::ranges::any_of(items, [](const Item& item) { return item.context.is_unavailable; })) {
      return Error{ErrorCode::item_unavailable,
                   "some of these files are on a missing drive: connect it, and try again"};
    }
    return {};
  }

  /// Only a folder lists every file. Other containers list a film or an episode as its first part,
  /// and a Live Photo without its video. A motion photo's video is inside the photo's own file.
  void note_companions(const Item& item) {
    for (std::size_t at = 1; at < item.parts.size(); ++at) {
      companions_.push_back(item.parts[at].id);
    }
    if (!item.context.film.motion.is_zero() && item.details.film.motion.size == 0) {
      companions_.push_back(item.context.film.motion);
    }
  }

  void finish_folder() {
    const auto folder = std::move(pending_.front());
    pending_.pop_front();
    const auto members = std::exchange(members_, {});
    member_ids_.clear();
    const bool has_discs = std::ranges::any_of(members, [&members](const Item& item) {
      return std::max(item.details.disc, 1U) != std::max(members.front().details.disc, 1U);
    });
    std::size_t position = 0;
    // A Live Photo's video takes the photo's number, because programs pair the two by their names.
    std::map<ItemId, std::size_t> motion_numbers;
    for (const auto& item : members) {
      if (item.kind == home::ItemKind::container) {
        add(item, folder.path);
        continue;
      }
      auto above = folder.path;
      auto name = portable_name(item.context.file_name.empty() ? item.title + '.' + item.extension
                                                               : item.context.file_name);
      if (folder.collection == Collection::album && has_discs) {
        above += fmt::format("Disc {}/", std::max(item.details.disc, 1U));
      } else if (folder.collection == Collection::playlist ||
                 folder.collection == Collection::playlist_file) {
        const auto digits = std::max<std::size_t>(std::to_string(members.size()).size(), 2);
        const auto paired = motion_numbers.find(item.id);
        const auto number = paired == motion_numbers.end() ? ++position : paired->second;
        motion_numbers.emplace(item.context.film.motion, number);
        name = fmt::format("{:0{}} - {}", number, digits, name);
      }
      files_.push_back({unique(above, name, true), item.id, item.version, item.size,
                        item.added_at_ms, item.kind, home::is_withheld(item)});
    }
  }

  std::string unique(const std::string& above, const std::string& name, bool is_file) {
    const auto folded = [](const std::string& path) { return fold_case(path).value_or(path); };
    const auto end = is_file ? extension_start(name) : name.size();
    auto path = above + name;
    auto& copies = copies_[folded(path)];
    while (!taken_.insert(folded(path)).second) {
      path = fmt::format("{}{} ({}){}", above, name.substr(0, end), ++copies + 1, name.substr(end));
    }
    return path;
  }

  Library library_;
  std::deque<Folder> pending_;
  std::vector<Item> members_;  ///< Of the first of `pending_`, so far.
  std::set<ItemId> member_ids_;
  std::deque<ItemId> companions_;  ///< Further files that belong to `members_`.
  std::vector<ArchiveFile> files_;
  std::set<std::string> taken_;
  std::map<std::string, std::size_t> copies_;
  std::size_t listed_ = 0;
};

}  // namespace

bool has_archive(const Item& item) {
  return item.kind == home::ItemKind::container && item.collection != Collection::view &&
         item.collection != Collection::genre && !item.context.is_missing;
}

std::string portable_name(std::string_view name) {
  const auto extension = name.substr(extension_start(name));
  auto end = std::min(name.size(), portable_name_bytes_max) - extension.size();
  while (end > 0 && end < name.size() && (static_cast<std::uint8_t>(name[end]) & 0xC0U) == 0x80) {
    --end;
  }
  auto portable = std::string(name.substr(0, end)).append(extension);
  const auto is_reserved = [](char c) {
    return static_cast<std::uint8_t>(c) < ' ' ||
           std::string_view(R"(/\:*?"<>|)").find(c) != std::string_view::npos;
  };
  std::ranges::replace_if(portable, is_reserved, '_');
  portable.erase(portable.find_last_not_of(". ") + 1);
  if (portable.starts_with('.')) {
    portable.front() = '_';
  }
  return portable.empty() ? "_" : portable;
}

Task<std::vector<ArchiveFile>> list_archive_files(Library library, const Item& container) {
  co_return co_await ArchiveLister(library).list(container);
}

}  // namespace hearth::media
