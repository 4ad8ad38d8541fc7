#pragma once

#include "actors/library/marks/change_stamps.hpp"
#include "actors/library/marks/personal_history.hpp"
#include "actors/library/marks/succession_table.hpp"
#include "messages/base/result.hpp"
#include "messages/home/personal_events.hpp"

#include <cstdint>
#include <map>
#include <vector>

namespace hearth::home {

/// PersonalData holds one account's playlists, marks and queue. It stores ids and does not know
/// which of them the account may see: that is decided when they are listed.
class PersonalData {
 public:
  PersonalData() = default;
  explicit PersonalData(PersonalAccount stored);

  /// Whether the change with this id is one of the latest changes or plays that were applied.
  [[nodiscard]] bool has_applied(const ChangeId& id) const;
  /// Errors: `item_unknown` for a playlist that the account does not have, `value_invalid`.
  [[nodiscard]] Result<void> check(const PersonalChange& change) const;
  [[nodiscard]] Result<void> check(const PersonalChanged& event) const;
  /// Precondition: `check` has passed. A record that only holds relinks needs no check.
  void apply(const PersonalChange& change, std::int64_t at_ms);
  void apply(const PersonalChanged& event);
  [[nodiscard]] bool is_empty() const;
  /// The ids that have marks, or are in a playlist or a succession, sorted.
  [[nodiscard]] std::vector<ItemId> referenced() const;
  [[nodiscard]] PersonalAccount snapshot(const AccountId& account) const;

  [[nodiscard]] const std::map<ItemId, PersonalMarks>& marks() const { return marks_; }
  [[nodiscard]] const std::map<ItemId, Playlist>& playlists() const { return playlists_; }
  [[nodiscard]] const PlayQueue& queue() const { return queue_; }
  [[nodiscard]] const Languages& languages() const { return languages_; }
  [[nodiscard]] const ChangeStamps& stamps() const { return stamps_; }
  [[nodiscard]] const SuccessionTable& successions() const { return successions_; }
  [[nodiscard]] const PersonalHistory& history() const { return history_; }
  /// Returns default marks if the item has none.
  [[nodiscard]] PersonalMarks marks_of(const ItemId& id) const;
  /// False if a release before 0.6 wrote a snapshot, which lost the origins of playlist entries.
  [[nodiscard]] bool has_all_origins() const { return has_all_origins_; }
  /// The number of changes so far, except positions, which change all the time during playback.
  [[nodiscard]] std::uint64_t revision() const { return revision_; }
  /// The value of `revision` after the last change that can affect a smart playlist's result.
  [[nodiscard]] std::uint64_t taste_revision() const { return taste_revision_; }

 private:
  struct Replay;

  [[nodiscard]] Result<void> check_playlist(const PersonalChange& change) const;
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

/// The item, playlist or queue that `change` is about. A new playlist's id is a hash, so that a
/// caller cannot choose the id of something else.
[[nodiscard]] ItemId subject_of(const PersonalChange& change);

/// Merges `other` into `marks`. The earlier favourite date and the later played position win, and a
/// rating in `marks` is kept. The play count is set to `play_count`.
void merge_marks(PersonalMarks& marks, const PersonalMarks& other, std::uint64_t play_count);

}  // namespace hearth::home
