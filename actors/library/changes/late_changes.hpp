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
  /// Backdates `event` to when the device made a mark or queue change. Arguments must outlive this.
  ChangeOrder(const PersonalChange& wanted, PersonalChanged& event, const LibraryItems& items);

  /// Returns false if a newer change supersedes this one, and otherwise records its time in the
  /// event. Commands on many files, such as `SetWatched`, always pass, and must `claim` each file.
  [[nodiscard]] bool admit();
  /// Records in the event when that aspect of `item` changed. Returns false instead if the change
  /// states when it was made, and another device has changed that aspect since.
  bool claim(MarkAspect aspect, const ItemId& item);

 private:
  [[nodiscard]] bool admit_play(const ItemId& item);

  const PersonalChange& wanted_;
  PersonalChanged& event_;
  const LibraryItems& items_;
};

/// Returns the id under which changes to that aspect of `item` are stamped. The files of a book
/// share one position, and the versions of a film share all their marks.
[[nodiscard]] ItemId stamp_subject(const LibraryItems& items, MarkAspect aspect,
                                   const ItemId& item);

}  // namespace hearth::home
