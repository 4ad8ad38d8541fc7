#pragma once
// A device that was offline sends its changes afterwards, each with the time at which it was made.
// Of two changes to one aspect of an item the later one counts, in whichever order they arrive.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/personal_commands.hpp"
#include "messages/home/personal_events.hpp"

namespace hearth::home {

/// ChangeOrder compares one change with what its account has changed before.
class ChangeOrder {
 public:
  /// All three must outlive it. `event` is the record of `wanted`, which gets its time and stamps.
  ChangeOrder(const PersonalChange& wanted, PersonalChanged& event, const LibraryItems& items);

  /// Stamps what the change alters. False if a later change has replaced all that it would do.
  /// It is true for watched marks, whose files are each claimed by themselves.
  [[nodiscard]] bool admit();
  /// Stamps that aspect of `item`, unless another device has changed it since.
  bool claim(MarkAspect aspect, const ItemId& item);

 private:
  [[nodiscard]] bool admit_play(const ItemId& item);

  const PersonalChange& wanted_;
  PersonalChanged& event_;
  const LibraryItems& items_;
};

/// The id that bears the stamps of that aspect of `item`. A book has one position, and a film's
/// versions have all their marks in common.
[[nodiscard]] ItemId stamp_subject(const LibraryItems& items, MarkAspect aspect,
                                   const ItemId& item);

}  // namespace hearth::home
