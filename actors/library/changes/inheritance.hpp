#pragma once
// Moves an account's marks and playlist entries to heirs, and back.

#include "actors/library/lists/heirs.hpp"
#include "actors/library/marks/personal_log.hpp"

#include <set>
#include <vector>

namespace hearth::home {

[[nodiscard]] inline RelinkKind kind_of_relink(const Succession& succession) {
  return succession.is_guess ? RelinkKind::guess : RelinkKind::upgrade;
}

/// What the `marks` of the former file say about one heir.
[[nodiscard]] PersonalMarks marks_for_heir(PersonalMarks marks, const Succession& succession,
                                           const Heir& heir);

/// The heirs get the account's marks, with positions on their own timelines. Entries of its
/// playlists follow, and are split or merged as their files were. The view's `known` items
/// describe the former ones.
void pass_to_heirs(const LibraryView& view, const Successions& successions, PersonalLog& log);

/// Gives each of `formers` its marks and entries again, with what was added to its heirs meanwhile.
/// Returns the items whose marks may have changed.
std::vector<ItemId> take_back(const AccountId& account, const std::set<ItemId>& formers,
                              PersonalLog& log);

}  // namespace hearth::home
