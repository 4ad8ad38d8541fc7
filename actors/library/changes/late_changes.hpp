#pragma once
// A device that was offline sends its changes afterwards, each with the time at which it was made.
// Of two changes to one aspect of an item the later one counts, in whichever order they arrive.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/personal_commands.hpp"
#include "messages/home/personal_events.hpp"

#include <string_view>

namespace hearth::home {

/// ChangeOrder resolves one change against the account's earlier ones: the last writer wins.
///
/// The account has a stamp for each aspect of an item, with the time and the device of its last
/// change. A change loses an aspect only if the change states when it was made, and another device
/// has a later stamp on that aspect. Make one ChangeOrder for each change, call `admit`, and then
/// `claim` for each file of a command on many files. The new stamps go into the event, so they
/// count only once the event is applied.
class ChangeOrder {
 public:
  /// Backdates `event` to when the device made the change. The arguments must outlive this object.
  ChangeOrder(const PersonalChange& wanted, PersonalChanged& event, const LibraryItems& items);

  /// Removes from `change`, a copy of `wanted`, the fields that another device has set since, and
  /// returns false if nothing is left. Fails with `item_changed` if it would delete a playlist, or
  /// replace its entries, that another device has edited since. Commands on many files, such as
  /// `SetWatched`, always pass, and the caller must check each file with `claim`.
  [[nodiscard]] Result<bool> admit(PersonalChange& change);
  /// Records in the event when `aspect` of `item`, such as its rating, changed. Returns false
  /// instead if the change states when it was made, and another device has changed `aspect` since.
  bool claim(MarkAspect aspect, const ItemId& item);

 private:
  [[nodiscard]] const ChangeStamp* later_stamp(MarkAspect aspect, const ItemId& subject) const;
  [[nodiscard]] bool claim_field(const ItemId& owner, std::string_view field);
  [[nodiscard]] bool admit_play(const ItemId& item);
  [[nodiscard]] Result<bool> admit_to_playlist(PersonalChange& change);
  [[nodiscard]] bool admit_languages(Languages& languages);

  const PersonalChange& wanted_;
  PersonalChanged& event_;
  const LibraryItems& items_;
};

/// Whether `change`, a `ForgetHistory`, is a late "Clear history" that was made before `step`.
[[nodiscard]] inline bool is_clearing_before(const PersonalChange& change,
                                             const HistoryStep& step) {
  return change.made_at_ms > 0 && change.made_at_ms < step.at_ms &&
         change.as<ForgetHistory>()->is_all;
}

/// A queue that a later one has overruled was played all the same. If `change` saves one that the
/// history lacks, this makes `event` add only its history entry, and returns true.
[[nodiscard]] bool note_overruled_queue(const PersonalChange& change, PersonalChanged& event,
                                        const LibraryItems& items);

/// Records that `playlist` was edited, so that a deletion which was made earlier is refused.
[[nodiscard]] ChangeStamp playlist_stamp(const ItemId& playlist, const ChangeId& id,
                                         std::int64_t at_ms);

/// Lets `PersonalData::has_applied` recognise a retry long after it has left the recent changes.
[[nodiscard]] inline ChangeStamp applied_stamp(const ChangeId& id, std::int64_t at_ms) {
  return {MarkAspect::play, ItemId{id.bytes}, at_ms};
}

/// Returns the id under which the time of the last change to `aspect` of `item` is kept. The files
/// of a book share one id for their position, and the versions of a film one for every aspect.
[[nodiscard]] ItemId stamp_subject(const LibraryItems& items, MarkAspect aspect,
                                   const ItemId& item);

}  // namespace hearth::home
