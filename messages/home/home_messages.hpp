#pragma once
// What a home says to a client about its library: pages of items, folders and scans.

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"
#include "messages/envelope/message_kind.hpp"
#include "messages/home/history_step.hpp"
#include "messages/home/item.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace hearth::limits {

inline constexpr std::size_t page_items_max = 500;
inline constexpr std::size_t page_items_default = 100;
inline constexpr std::size_t cursor_bytes_max = 4096;

}  // namespace hearth::limits

namespace hearth::home {

enum class ScanState : std::uint8_t { idle = 0, scanning = 1 };

struct ScanProgress {
  ScanState state = ScanState::idle;
  std::uint64_t done = 0;   ///< Files looked at in this run.
  std::uint64_t total = 0;  ///< Files found so far in this run.
  friend bool operator==(const ScanProgress&, const ScanProgress&) = default;
};

/// By a device of the home's account, about a folder that is to be shared, or is: what is empty, or
/// zero, is asked for. Answer: `FolderFound`. Refused: `folder_unknown`, `value_invalid` (several
/// have this path).
struct FindFolder {
  static constexpr MessageKind kind{313};
  std::string path;  ///< Titles from the root on, with '/' between them.
  FolderId folder;
  friend bool operator==(const FindFolder&, const FindFolder&) = default;
};

struct FolderFound {
  static constexpr MessageKind kind{314};
  FolderId folder;
  std::string path;
  ItemId item = {};
  friend bool operator==(const FolderFound&, const FolderFound&) = default;
};

/// At most `limits::page_items_max` items, and no more than `encoded_bytes_max` of them says fit
/// into `limits::list_bytes_max`.
struct ItemsPage {
  static constexpr MessageKind kind{305};
  std::vector<Item> items;
  std::string next;  ///< Empty: this is the last page.
  /// Of the whole list, if `ListOptions::counts` was set.
  std::uint32_t total = 0;
  /// It differs after a change that could alter the caller's lists.
  std::uint64_t revision = 0;
  /// With `ListOptions::lists_history`, the latest step first. `items` are those that they name.
  std::vector<HistoryStep> history = {};
  /// The question had a `ListForm`. Without this, a gateway of 0.10 walks a flat list's folders.
  bool is_formed = false;
  friend bool operator==(const ItemsPage&, const ItemsPage&) = default;
};

/// Starts a scan; while one runs, another one after it, as it may be past what has changed since.
/// Answer: `ScanShown` with the number of that run.
struct StartRescan {
  static constexpr MessageKind kind{306};
  friend bool operator==(const StartRescan&, const StartRescan&) = default;
};

/// Answer: `ScanShown`.
struct ShowScan {
  static constexpr MessageKind kind{307};
  friend bool operator==(const ShowScan&, const ShowScan&) = default;
};

/// A file that the library leaves out, or a smart playlist whose rules do not work. One that is no
/// file has its name as `path`, and the reason "rules".
struct ScanProblem {
  Bytes path;          ///< As the file system gives it: perhaps not UTF-8.
  std::string reason;  ///< A stable word: symlink, unreadable, not_utf8, broken, empty, special.
  std::string detail = {};  ///< See `PlaylistFacts::problem`.
  friend bool operator==(const ScanProblem&, const ScanProblem&) = default;
};

inline constexpr std::size_t skip_reasons_max = 32;
inline constexpr std::size_t missing_folders_max = 32;

/// How many files or folders a scan passed over for one reason.
struct SkipCount {
  std::string reason = {};  ///< A stable word.
  std::uint64_t count = 0;
  friend bool operator==(const SkipCount&, const SkipCount&) = default;
};

/// A media folder, or a mount point in one, whose items are unavailable.
struct MissingFolder {
  std::string path = {};    ///< Absolute, as UTF-8.
  std::string reason = {};  ///< A stable word.
  std::uint64_t items = 0;
  friend bool operator==(const MissingFolder&, const MissingFolder&) = default;
};

/// `added` to `problems` are those of the run `finished`, the last that ended. A run that was asked
/// for during the one before counts the changes of both.
struct ScanShown {
  static constexpr MessageKind kind{308};
  ScanProgress progress;
  std::uint64_t run =
      0;  ///< The last one that was asked for. 0: none yet. Begins anew with the home.
  std::uint64_t finished = 0;  ///< 0: none yet.
  std::uint64_t added = 0;
  std::uint64_t changed = 0;
  std::uint64_t removed = 0;
  /// In order of path; at most `scan_problems_max`, and as many as `encoded_bytes_max` of them says
  /// fit into `limits::list_bytes_max`.
  std::vector<ScanProblem> problems;
  std::uint64_t problems_left_out = 0;  ///< Past that bound.
  std::vector<SkipCount> skipped = {};
  std::vector<MissingFolder> missing = {};
  friend bool operator==(const ScanShown&, const ScanShown&) = default;
};

inline constexpr std::size_t scan_problems_max = 1000;

/// What one element costs in an envelope, never too little: whoever fills a list adds these up and
/// stops at `limits::list_bytes_max`.
[[nodiscard]] std::size_t encoded_bytes_max(const Item& item);
[[nodiscard]] std::size_t encoded_bytes_max(const ScanProblem& problem);

}  // namespace hearth::home
