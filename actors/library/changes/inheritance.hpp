#pragma once

#include "actors/library/lists/heirs.hpp"
#include "actors/library/marks/personal_log.hpp"

namespace hearth::home {

/// Records what a `Relink` cannot say. The heirs get the account's marks, with positions on their
/// own timelines and without counting a play twice. Entries of its playlists are split or merged as
/// their files were. A relink of each former file must follow in the same append, for the rest.
void pass_to_heirs(const AccountId& account, const Successions& successions, PersonalLog& log);

}  // namespace hearth::home
