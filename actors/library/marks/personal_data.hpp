#pragma once

#include "actors/library/marks/change_stamps.hpp"
#include "actors/library/marks/event_subjects.hpp"
#include "actors/library/marks/personal_history.hpp"
#include "actors/library/marks/succession_table.hpp"
#include "messages/base/result.hpp"
#include "messages/home/personal_events.hpp"

#include <cstdint>
#include <map>
#include <vector>

namespace hearth::home {

/// PersonalData holds one account's playlists, queue and marks (favourites, ratings, positions). It
/// stores item ids. Which of those items the account may see is decided when they are listed.
///
/// The data changes only through `apply`, which reads nothing but the event and the data itself. So
/// replaying the logged events on a `snapshot` reproduces the data. For a caller's change, ask
/// `has_applied` to detect a retry, then `check` the event, and then pass it to `PersonalLog::add`,
/// which calls `apply`.
class PersonalData {
 public:
  PersonalData() = default;
  explicit PersonalData(PersonalAccount stored);

  /// Detects a retry: whether `id` is among the remembered ids of recent changes and counted plays.
  [[nodiscard]] bool has_applied(const ChangeId& id) const;
  /// Validates `event` and the limits. Fails with `item_unknown` (playlist) or `value_invalid`.
  [[nodiscard]] Result<void> check(const PersonalChanged& event) const;
  /// Applies `event` without validating it. Call `check` first.
  void apply(const PersonalChanged& event);
  [[nodiscard]] bool is_empty() const;
  /// The sorted ids of the items that have a rating, position or the like, are in a playlist, or
  /// are recorded as a replaced file or its replacement.
  [[nodiscard]] std::vector<ItemId> referenced() const;
  [[nodiscard]] PersonalAccount snapshot(const AccountId& account) const;

  [[nodiscard]] const std::map<ItemId, PersonalMarks>& marks() const { return marks_; }
  [[nodiscard]] const std::map<ItemId, Playlist>& playlists() const { return playlists_; }
  [[nodiscard]] const PlayQueue& queue() const { return queue_; }
  [[nodiscard]] const Languages& languages() const { return languages_; }
  [[nodiscard]] const ChangeStamps& stamps() const { return stamps_; }
  [[nodiscard]] const SuccessionTable& successions() const { return successions_; }
  [[nodiscard]] const PersonalHistory& history() const { return history_; }
  [[nodiscard]] PersonalMarks marks_of(const ItemId& id) const;
  /// False if a snapshot from before 0.6 lost which playlist entries were redirected to new files.
  [[nodiscard]] bool has_all_origins() const { return has_all_origins_; }
  /// A counter of changes. A plain `SetPosition` does not raise it, as players send one so often.
  [[nodiscard]] std::uint64_t revision() const { return revision_; }
  /// The `revision` at which a change, such as a rating, last invalidated cached smart playlists.
  [[nodiscard]] std::uint64_t taste_revision() const { return taste_revision_; }

 private:
  struct Replay;

  [[nodiscard]] Result<void> check_marks(const std::vector<MarkedItem>& changed) const;
  [[nodiscard]] Result<void> check_playlist(const PersonalChanged& event) const;
  void remember(const ChangeId& id);
  void relink(const std::vector<Relink>& relinks);

  std::map<ItemId, PersonalMarks> marks_;
  std::map<ItemId, Playlist> playlists_;
  PlayQueue queue_;
  Languages languages_;
  std::vector<ChangeId> recent_changes_;
  ChangeStamps stamps_;
  std::uint64_t revision_ = 0;
  std::uint64_t taste_revision_ = 0;
  SuccessionTable successions_;
  PersonalHistory history_;
  bool has_all_origins_ = true;
};

/// Merges the user data `other` of an item into `marks`. The earlier favourite date and the more
/// recently saved position win, and a rating in `marks` is kept. The plays become `play_count`.
void merge_marks(PersonalMarks& marks, const PersonalMarks& other, std::uint64_t play_count);

}  // namespace hearth::home
