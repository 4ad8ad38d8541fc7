#pragma once
// From what a caller wants to the records of their personal data.

#include "actors/library/changes/late_changes.hpp"

#include <optional>
#include <vector>

namespace hearth::home {

/// Puts into `event` what the log stores for `change`, which `order` has admitted.
/// Errors: `value_invalid`, `not_allowed`.
[[nodiscard]] Result<void> complete_record(PersonalChange change, PersonalChanged& event,
                                           ChangeOrder& order, bool has_family,
                                           const LibraryItems& items);

/// What a mark on the former file of `succession` means for each of its heirs.
[[nodiscard]] std::vector<PersonalChange> changes_for_heirs(const PersonalChange& wanted,
                                                            const Succession& succession);

/// `change` for the other versions of the same cut, if it sets a position in a film. A caller such
/// as the household's TV may see only one of them.
[[nodiscard]] std::vector<PersonalChange> positions_in_other_versions(const PersonalChange& change,
                                                                      const LibraryItems& items);

/// Takes the saved queue to the place that an undo has put back, if it stands in that book. Other
/// devices follow the queue.
[[nodiscard]] std::optional<PersonalChange> queue_after_undo(const PersonalChange& wanted,
                                                             const LibraryItems& items);

/// Playing more of a hidden series, book, album or playlist brings it back. Nothing if `wanted`
/// does not. Precondition: `wanted` has not been applied yet.
[[nodiscard]] std::optional<PersonalChange> unhiding_by(const PersonalChange& wanted,
                                                        const LibraryItems& items);

}  // namespace hearth::home
