#pragma once
// Finds what an account already has from an earlier import, so that repeating the import neither
// duplicates that data nor undoes the user's later edits.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/personal_events.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace hearth::home {

/// Finds the account's playlist for an import called `name`: an imported copy that was renamed
/// since, else one with that name, else the only edited one created in the same millisecond, else
/// null. A nonzero `created_at_ms` and a given `is_smart` must match.
[[nodiscard]] const Playlist* playlist_like(const std::string& name, std::int64_t created_at_ms,
                                            const LibraryView& view,
                                            std::optional<bool> is_smart = {});

/// Adds imported `marks` to `event`, unless the account has them already or cleared them since. An
/// undated position gets the time of `event`, or is ignored if the item was played here.
void add_lacking_marks(const ItemId& id, PersonalMarks marks, const LibraryItems& items,
                       PersonalChanged& event);

}  // namespace hearth::home
