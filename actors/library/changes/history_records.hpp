#pragma once
// Builds the entries of an account's undo history, and the records that undo them. The home derives
// both from the changes alone, so they work for every app and player.

#include "actors/library/changes/late_changes.hpp"
#include "actors/library/marks/personal_history.hpp"

namespace hearth::home {

/// Returns the undo entry for `change`, whose complete record `event` is not applied yet. It is
/// empty if nothing is worth undoing, such as normal playback progress or a song's play count.
[[nodiscard]] HistoryEntry history_entry_of(const PersonalChange& change,
                                            const PersonalChanged& event,
                                            const LibraryItems& items);

/// Merges the new undo entry `event.noted` with directly preceding seeks, and lists the entries
/// evicted for it in `event.forgotten`. Both are logged instead of recomputed, so that a later
/// release still replays the history that the user saw, and has perhaps cleared.
void fit_into_history(PersonalChanged& event, const PersonalHistory& history);

/// Returns the event that puts back what a change overwrote: the queue, or visible items' marks
/// (such as rating and position). Fails with `not_found` if the history no longer shows the change.
[[nodiscard]] Result<PersonalEvent> undo_event(const UndoChange& undo, ChangeOrder& order,
                                               const LibraryItems& items);

/// Returns `queue` with `list` set to the album, playlist or other container that it was started
/// from, or to zero. A mere edit of the stored queue inherits that queue's `list`.
[[nodiscard]] SaveQueue with_its_list(SaveQueue queue, const LibraryItems& items);

}  // namespace hearth::home
