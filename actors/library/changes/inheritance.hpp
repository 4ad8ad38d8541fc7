#pragma once
// Moves marks and playlist entries from files to their replacements (heirs), and undoes such moves.

#include "actors/library/lists/heirs.hpp"
#include "actors/library/marks/personal_log.hpp"

#include <set>
#include <vector>

namespace hearth::home {

[[nodiscard]] inline RelinkKind kind_of_relink(const Succession& succession) {
  return succession.is_guess ? RelinkKind::guess : RelinkKind::upgrade;
}

/// Converts a replaced file's `marks` for its replacement `heir`, such as shifting the position.
[[nodiscard]] PersonalMarks marks_for_heir(PersonalMarks marks, const Succession& succession,
                                           const Heir& heir);

/// Moves the account's marks to the replacing files, and converts positions to their timelines.
/// Playlist entries follow, and are split or merged as their files were. `view.known()` must
/// describe the replaced files.
void pass_to_heirs(const LibraryView& view, const Successions& successions, PersonalLog& log);

/// Undoes `pass_to_heirs` for `formers`, which get their marks and entries back, along with what
/// was added to their replacements meanwhile. Returns the items whose marks may have changed.
std::vector<ItemId> take_back(const AccountId& account, const std::set<ItemId>& formers,
                              PersonalLog& log);

}  // namespace hearth::home
