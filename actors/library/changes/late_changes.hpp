#pragma once
// A device that was offline sends its changes afterwards, each with the time at which it was made.
// Of two changes to one aspect of an item the later one counts, in whichever order they arrive.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/personal_commands.hpp"
#include "messages/home/personal_events.hpp"

namespace hearth::home {

/// ChangeOrder resolves one change against the account's earlier ones: the last writer wins.
class ChangeOrder {
 public:
  /// If `wanted` changes the play queue or an item's marks (favourite, rating or play state), this
  /// backdates `event` to when the device made the change. The arguments must outlive this object.
  ChangeOrder(const PersonalChange& wanted, PersonalChanged& event, const LibraryItems& items);

  /// Returns false if a newer change from another device supersedes this one. Commands on many
  /// files, such as `SetWatched`, always pass, and the caller must check each file with `claim`.
  [[nodiscard]] bool admit();
  /// Records in the event when `aspect` of `item`, such as its rating, changed. Returns false
  /// instead if the change states when it was made, and another device has changed `aspect` since.
  bool claim(MarkAspect aspect, const ItemId& item);

 private:
  [[nodiscard]] bool admit_play(const ItemId& item);

  const PersonalChange& wanted_;
  PersonalChanged& event_;
  const LibraryItems& items_;
};

/// Lets `PersonalData::has_applied` recognise a retry long after it has left the recent changes.
[[nodiscard]] inline ChangeStamp applied_stamp(const ChangeId& id, std::int64_t at_ms) {
  return {MarkAspect::play, ItemId{id.bytes}, at_ms};
}

/// Returns the id under which the time of the last change to `aspect` of `item` is kept. The files
/// of a book share one id for their position, and the versions of a film one for every aspect.
[[nodiscard]] ItemId stamp_subject(const LibraryItems& items, MarkAspect aspect,
                                   const ItemId& item);

}  // namespace hearth::home
