#pragma once

#include "actors/library/entries/scan_scope.hpp"
#include "messages/base/types.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

namespace hearth::home {

/// FolderWatcher turns the inotify events of one media folder into paths to scan, once they have
/// settled. A walk calls `begin_walk`, then `watch` before it lists each folder, then `end_walk`.
/// One thread uses it. All paths are in the media folder.
class FolderWatcher {
 public:
  explicit FolderWatcher(std::string folder);

  void begin_walk(const ScanScope& scope);
  void watch(const std::string& path);
  /// Any change in the absolute `folder` concerns all of `path`, because a database there tells
  /// what `path` shows. It replaces a `watch` of that folder.
  void watch_database(const std::string& folder, const std::string& path);
  /// Changes of databases are not reported before `until`.
  void defer_databases(Instant until) { databases_due_at_ = until; }
  void end_walk(const ScanScope& scope);
  /// False if the kernel's limits left some folder unwatched.
  [[nodiscard]] bool is_complete() const { return is_complete_; }

  /// To poll for reading. It is negative if there is no inotify instance.
  [[nodiscard]] int descriptor() const { return inotify_.get(); }
  void read_events(Instant now);
  void mark_changed(const std::string& path, Instant now);
  /// When `take_settled` will have something. Nothing: no change is waiting.
  [[nodiscard]] std::optional<Instant> settles_at() const;
  [[nodiscard]] std::optional<ScanScope> take_settled(Instant now);
  /// Whether some change has been read that `take_settled` has not returned yet.
  [[nodiscard]] bool holds_changes() const {
    return !changed_.paths.empty() || !writing_.empty() || !changed_by_database_.empty();
  }

  [[nodiscard]] bool is_being_written(const std::string& path) const {
    return writing_.contains(path);
  }
  [[nodiscard]] bool was_written(const std::string& path) const { return written_.contains(path); }
  /// Whether the file was written in place since the last call.
  bool take_written(const std::string& path) { return written_.erase(path) != 0; }
  /// Whether the file got this path, and was not written before or since. It answers once.
  bool take_renamed(const std::string& path) {
    return renamed_.erase(path) != 0 && !written_.contains(path);
  }
  /// Whether the last media to leave was recently deleted in `folder`, not moved or unmounted.
  [[nodiscard]] bool saw_deletion(const std::string& folder, Instant now) const {
    return now < deletion_counts_until_ &&
           (folder.empty() || last_deleted_.starts_with(folder + '/'));
  }
  void forget_deletion() { deletion_counts_until_ = {}; }

 private:
  struct Watch {
    std::string path;
    std::uint64_t walk = 0;  ///< The last one that saw the folder.
    bool is_of_database = false;
  };

  void on_event(int watch, std::uint32_t mask, std::string_view name, Instant now);
  void on_entry(const std::string& path, std::uint32_t mask, Instant now);
  void add_dependents(ScanScope& scope) const;

  ScanScope changed_;
  UniqueFd inotify_;
  std::map<int, Watch> watches_;
  std::map<std::string, Instant> writing_;  ///< The last write to each file that is still open.
  PathSet changed_by_database_;
  Instant databases_due_at_{};
  PathSet written_;
  PathSet renamed_;
  bool is_renaming_ = false;  ///< The last event took an unwritten file from its path.
  Instant first_change_{};
  Instant last_change_{};
  std::string last_deleted_;
  Instant deletion_counts_until_{};
  std::uint64_t walks_ = 0;
  bool is_complete_ = true;
};

}  // namespace hearth::home
