#pragma once

#include "messages/home/list_messages.hpp"
#include "nodes/common/http/task.hpp"
#include "nodes/home/media/media_source.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace hearth::home {
struct ReplaceEntries;
}

namespace hearth::media {

/// How long a person or a TV waits before a silent home counts as offline.
inline constexpr Millis interactive_deadline{2400};

[[nodiscard]] Error silent_home_error();
/// Whether `error` says that no item has the id, or that its file is gone.
[[nodiscard]] bool is_missing(const Error& error);

/// The task fails with `silent_home_error` unless it ends within `interactive_deadline`.
template <class T>
Task<T> with_deadline(http::EventLoop& loop, Task<T> task) {
  return std::move(task).within(loop, interactive_deadline, silent_home_error());
}

/// A missing item gives the default value, such as an empty page, instead of an error.
template <class T>
Task<T> unless_missing(Task<T> task) {
  auto given = co_await std::move(task).result();
  if (!given && is_missing(given.error())) {
    co_return T{};
  }
  co_return given;
}

Task<client::HomesView> homes_of(MediaSource& source);

/// Library is one home's library as the caller of a `MediaSource` sees it, for coroutines. It is
/// cheap to copy. Its tasks keep no reference to it or to their arguments, only to the source.
class Library {
 public:
  using OnItem = std::function<void(const home::Item&)>;
  /// Fills in the command that replaces `entries`, which are brief items.
  using PlaylistEditor =
      std::function<Result<void>(const std::vector<home::Item>& entries, home::ReplaceEntries&)>;

  Library(MediaSource& source, const NodeId& home) : source_(&source), home_(home) {}

  [[nodiscard]] MediaSource& source() const { return *source_; }
  [[nodiscard]] const NodeId& home() const { return home_; }

  /// `Answer` is one of `home::LibraryAnswer`. Any other answer gives `message_malformed`.
  template <class Answer = home::ItemsPage>
  Task<Answer> ask(const home::LibraryQuestion& question) const;

  // These spare their callers the definition of a question, which is costly to compile.
  Task<home::ItemsPage> browse(const home::BrowseItems& query) const;
  Task<home::ItemsPage> search(const home::SearchItems& query) const;
  /// See `ShowItem::follows_heirs`.
  Task<home::Item> show(const ItemId& item, bool follows_heirs = false) const;
  /// Like `show`, for a caller that is about to stream the item. It does not ask if the source has
  /// heard of the item within `recent_age_max`.
  Task<home::Item> show_to_play(ItemId item) const;
  Task<home::FolderFound> find_folder(const home::FindFolder& query) const;
  /// Ends when the scan is scheduled. `show_scan` tells when that run has finished.
  Task<home::ScanShown> start_scan() const;
  Task<home::ScanShown> show_scan() const;
  /// Gives the change an id unless it has one, and ends when it is durable.
  Task<home::ItemsPage> record(home::PersonalChange change) const;
  /// Gives the question its nonce, and ends when what it changes is durable.
  Task<home::AccessShown> manage(home::AccessQuestion question) const;
  Task<client::PathView> path() const;

  /// Calls `each` with the items that `Pages` gives, and returns the last page's total.
  Task<std::uint32_t> for_each(home::BrowseItems list, OnItem each, std::string words = {}) const;

  /// Reads the entries of `playlist`, and replaces them as `edit` says. If another device has
  /// changed the playlist meanwhile, it starts again, and gives up at last with `item_changed`.
  /// See `PersonalChange::spares_links`.
  Task<home::ItemsPage> edit_playlist(home::Item playlist, PlaylistEditor edit,
                                      bool spares_links = false) const;

 private:
  MediaSource* source_;
  NodeId home_;
};

/// Pages reads a list from its offset or cursor on, until `list.limit` items have come or the list
/// ends. With `words`, it reads only the matches of that search.
///
///     for (Pages pages(library, list); co_await pages.next();) { use(pages.page); }
class Pages {
 public:
  Pages(Library library, home::BrowseItems rest, std::string words = {})
      : list(std::move(rest)), library_(library), words_(std::move(words)) {}

  /// Reads the next page, or gives false. The first call always reads one, for the list's total.
  Task<bool> next();
  [[nodiscard]] bool is_over() const { return is_over_; }

  home::BrowseItems list;  ///< What is still to be read. A caller may change its options.
  std::uint32_t page_items_max = limits::page_items_max;
  home::ItemsPage page;  ///< The one that was read last.

 private:
  Library library_;
  std::string words_;
  bool is_over_ = false;
};

}  // namespace hearth::media
