#pragma once
// Finds what an account already has from an earlier import, so that repeating the import neither
// duplicates that data nor undoes the user's later edits.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/personal_events.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace hearth::home {

/// Returns the playlist that an earlier import created as `name`, even if it was renamed since.
/// Otherwise returns one with that name, or null. The creation time and `is_smart` must match if
/// they are given.
[[nodiscard]] const Playlist* playlist_like(const std::string& name, std::int64_t created_at_ms,
                                            const LibraryView& view,
                                            std::optional<bool> is_smart = {});

/// Adds imported `marks` to `event`, unless the account has them already or cleared them since. An
/// undated position gets the time of `event`, and never overwrites an existing position.
void add_lacking_marks(const ItemId& id, PersonalMarks marks, const LibraryItems& items,
                       PersonalChanged& event);

}  // namespace hearth::home
