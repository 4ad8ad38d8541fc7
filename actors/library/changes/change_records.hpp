#pragma once
// From what a caller wants to the records of their personal data.

#include "actors/library/changes/late_changes.hpp"

#include <optional>
#include <vector>

namespace hearth::home {

/// Turns the change in `event`, which `order` has admitted, into what the log stores for it.
/// Errors: `value_invalid`, `not_allowed`.
[[nodiscard]] Result<void> complete_record(PersonalChanged& event, ChangeOrder& order,
                                           bool has_family, const LibraryItems& items);

/// What a mark on the former file of `succession` means for each of its heirs.
[[nodiscard]] std::vector<ChangePersonal> changes_for_heirs(const ChangePersonal& wanted,
                                                            const Succession& succession);

/// `change` for the other versions of the same cut, if it sets a position in a film. A caller such
/// as the household's TV may see only one of them.
[[nodiscard]] std::vector<ChangePersonal> positions_in_other_versions(const ChangePersonal& change,
                                                                      const LibraryItems& items);

/// Watching an episode brings a hidden series back into "Next up". Nothing if `wanted` does not.
[[nodiscard]] std::optional<ChangePersonal> unhiding_by(const ChangePersonal& wanted,
                                                        const LibraryItems& items);

}  // namespace hearth::home
