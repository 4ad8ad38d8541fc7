#pragma once
// Moves favourites, ratings, plays and playlist entries to replacement files (heirs), and back.

#include "actors/library/lists/heirs.hpp"
#include "actors/library/marks/personal_log.hpp"

#include <set>
#include <vector>

namespace hearth::home {

[[nodiscard]] inline RelinkKind kind_of_relink(const Succession& succession) {
  return succession.is_guess ? RelinkKind::guess : RelinkKind::upgrade;
}

/// Adapts a replaced file's plays and resume position (`marks`) to its replacement `heir`.
[[nodiscard]] PersonalMarks marks_for_heir(PersonalMarks marks, const Succession& succession,
                                           const Heir& heir);

/// Moves the account's favourites, ratings and plays to the replacing files, and converts positions
/// to their timelines. Playlist entries follow, and are split or merged as their files were.
/// `view.known()` must describe the replaced files.
void pass_to_heirs(const LibraryView& view, const Successions& successions, PersonalLog& log);

/// Gives the replaced files `formers` their ratings, plays and playlist entries back, with what was
/// added to their replacements meanwhile. Returns the items whose personal data may have changed.
std::vector<ItemId> take_back(const AccountId& account, const std::set<ItemId>& formers,
                              PersonalLog& log);

}  // namespace hearth::home
