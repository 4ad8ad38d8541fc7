#pragma once
// Builds the entries of an account's undo history, and the records that undo them. The home derives
// both from the changes alone, so they work for every app and player.

#include "actors/library/changes/late_changes.hpp"
#include "actors/library/marks/personal_history.hpp"

namespace hearth::home {

/// Returns the undo entry for `change`, whose complete record `event` is not applied yet. It is
/// empty if nothing is worth undoing, such as normal playback progress or a counted song.
[[nodiscard]] HistoryEntry history_entry_of(const PersonalChange& change,
                                            const PersonalChanged& event,
                                            const LibraryItems& items);

/// Merges `event.noted` with directly preceding seeks, and lists in `event.forgotten` the entries
/// that are evicted for it. Both results are logged, so that replaying the log of an earlier
/// release still gives the history that the user saw, and has perhaps cleared.
void fit_into_history(PersonalChanged& event, const PersonalHistory& history);

/// Fills `event` with the marks or queue that the undone change overwrote, for the items that the
/// caller sees. Fails with `not_found` if the history no longer has that change.
[[nodiscard]] Result<void> write_undo(const UndoChange& undo, PersonalChanged& event,
                                      ChangeOrder& order, const LibraryItems& items);

/// Returns `queue` with the album or playlist it was started from. An edited queue keeps its own.
[[nodiscard]] SaveQueue with_its_list(SaveQueue queue, const LibraryItems& items);

}  // namespace hearth::home
