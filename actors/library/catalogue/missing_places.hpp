#pragma once

#include "actors/library/catalogue/catalogue_machine.hpp"

#include <map>
#include <string>
#include <vector>

namespace hearth::home {

/// MissingPlaces tracks the paths in one media folder that are unmounted, unreadable, or empty with
/// no deletion seen. Their items are marked unavailable instead of deleted, so they keep their ids.
///
/// For each run, call `widen` on its scope before it starts, `take` with its `ScanWalked`, and
/// `publish` when it has finished. `take` must precede `MoveTracker::begin`, because it removes the
/// unavailable items from `walked.absent`, so that they do not count as deleted. `set_hung` may
/// come at any time, and needs a `publish` too.
class MissingPlaces {
 public:
  /// Classifies the items that a scan of `scope` did not find: those under an unmounted, unreadable
  /// or emptied path become unavailable, and the moved or deleted ones stay in `walked.absent`.
  void take(const ScanScope& scope, ScanWalked& walked, CatalogueMachine& catalogue);
  /// Makes the items on the `hung` drives unavailable, and those on returned ones available.
  void set_hung(const std::string& folder, PathSet hung, CatalogueMachine& catalogue);
  [[nodiscard]] const PathSet& hung() const { return hung_; }
  /// Counts the unavailable items, and adds a notice for each path that went missing or came back.
  void publish(const std::string& folder, const CatalogueStore& store,
               std::vector<ScanCommand>& commands);
  /// Adds to `scope` each unreachable path that lies above a path in it, so it is rechecked whole.
  void widen(ScanScope& scope) const;

  [[nodiscard]] bool is_empty() const { return reasons_.empty(); }
  /// The missing paths as of the last `publish`, keyed relative to the media folder.
  [[nodiscard]] const std::map<std::string, MissingFolder>& shown() const { return shown_; }

 private:
  [[nodiscard]] PathSet paths() const;

  PathSet hung_;
  std::map<std::string, std::string> reasons_;
  std::map<std::string, MissingFolder> shown_;
};

/// Converts a path of arbitrary bytes to valid UTF-8, for `MissingFolder::path`.
[[nodiscard]] std::string shown_path(const std::string& path);

}  // namespace hearth::home
