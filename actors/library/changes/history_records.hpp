#pragma once
// What a change adds to its account's history, and how that is taken back. The home decides this
// from the changes alone, so it holds for every app and player.

#include "actors/library/changes/late_changes.hpp"
#include "actors/library/marks/personal_history.hpp"

namespace hearth::home {

/// `event` is the complete record of `change`, and is not applied yet. The entry is empty if
/// nothing is worth an undo, as when a place moves on during playback, or a song is counted.
[[nodiscard]] HistoryEntry history_entry_of(const PersonalChange& change,
                                            const PersonalChanged& event,
                                            const LibraryItems& items);

/// Joins the entry that `event` notes to the run of skips that it continues, and lists as
/// `forgotten` the entries that make room for it. The log states both, so that the log of an
/// earlier release is replayed into the history that its person saw, and has perhaps cleared.
void fit_into_history(PersonalChanged& event, const PersonalHistory& history);

/// Puts into `event` what the undone step has overwritten, as far as the caller sees those items.
/// Error: `not_found`.
[[nodiscard]] Result<void> write_undo(const UndoChange& undo, PersonalChanged& event,
                                      ChangeOrder& order, const LibraryItems& items);

/// A queue that merely goes on, or is edited, keeps the list from which it was started.
[[nodiscard]] SaveQueue with_its_list(SaveQueue queue, const LibraryItems& items);

}  // namespace hearth::home
