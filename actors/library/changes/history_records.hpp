#pragma once
// What a change adds to its account's history, and how that is taken back. The home decides this
// from the changes alone, so it holds for every app and player.

#include "actors/library/changes/late_changes.hpp"

namespace hearth::home {

/// `event` is the complete record of `change`, and is not applied yet. The entry is empty if
/// nothing is worth an undo, as when a place moves on during playback, or a song is counted.
[[nodiscard]] HistoryEntry history_entry_of(const PersonalChange& change,
                                            const PersonalChanged& event,
                                            const LibraryItems& items);

/// Puts into `event` what the undone step has overwritten, as far as the caller sees those items.
/// Error: `not_found`.
[[nodiscard]] Result<void> write_undo(const UndoChange& undo, PersonalChanged& event,
                                      ChangeOrder& order, const LibraryItems& items);

/// A queue that merely goes on, or is edited, keeps the list from which it was started.
[[nodiscard]] SaveQueue with_its_list(SaveQueue queue, const LibraryItems& items);

}  // namespace hearth::home
