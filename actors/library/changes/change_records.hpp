#pragma once
// Translates a caller's commands into the records that the log of personal data stores.

#include "actors/library/changes/late_changes.hpp"

#include <optional>
#include <vector>

namespace hearth::home {

/// Fills the log record `event` with the effect of `change` and its undo entry. First check with
/// `order.admit()` that no newer change supersedes it. Errors include `value_invalid`,
/// `not_allowed` and `not_found`.
[[nodiscard]] Result<void> complete_record(PersonalChange change, PersonalChanged& event,
                                           ChangeOrder& order, bool has_family,
                                           const LibraryItems& items);

/// Redirects a rating, position or other mark for a replaced file to the files that replaced it.
[[nodiscard]] std::vector<PersonalChange> changes_for_heirs(const PersonalChange& wanted,
                                                            const Succession& succession);

/// If `event` sets a position in a film, returns the same event for the other single-file
/// versions of that cut. A device that sees only one version, such as a TV, can then resume too.
[[nodiscard]] std::vector<PersonalChanged> positions_in_other_versions(const PersonalChanged& event,
                                                                       const LibraryItems& items);

/// If `wanted` undoes a change to the file that the saved queue is playing, returns the change that
/// moves the queue to the restored file and position, if any. Other devices follow the queue.
[[nodiscard]] std::optional<PersonalChange> queue_after_undo(const PersonalChange& wanted,
                                                             const LibraryItems& items);

/// If `wanted` plays more of a hidden series, book, album or playlist, returns the change that
/// unhides it. Precondition: `wanted` has not been applied yet.
[[nodiscard]] std::optional<PersonalChange> unhiding_by(const PersonalChange& wanted,
                                                        const LibraryItems& items);

/// If `event` renames a playlist, returns the events that make the stored smart playlists of the
/// caller and their `family` go on naming it. Precondition: `event` has not been applied yet.
[[nodiscard]] std::vector<PersonalChanged> rules_after_rename(const PersonalChanged& event,
                                                              const FamilyNames& family,
                                                              const LibraryItems& items);

}  // namespace hearth::home
