#pragma once
// Finds what an account already has from an earlier import, so that repeating the import neither
// duplicates that data nor undoes the user's later edits.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/personal_events.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace hearth::home {

/// Returns the playlist that an earlier import of `name` created, or null. It prefers a copy that
/// was imported as `name` and renamed, then a playlist called `name`, then the only edited one
/// created at exactly `created_at_ms`. That time (unless zero) and `is_smart` (if set) must match.
[[nodiscard]] const Playlist* playlist_like(const std::string& name, std::int64_t created_at_ms,
                                            const LibraryView& view,
                                            std::optional<bool> is_smart = {});

/// Adds an item's imported `marks` (rating, plays etc.) to `lacking`, unless the account has or
/// has cleared them. An undated resume position gets the time `at_ms`, but loses to any local play.
void add_lacking_marks(const ItemId& id, PersonalMarks marks, std::int64_t at_ms,
                       const LibraryItems& items, std::vector<MarkedItem>& lacking);

}  // namespace hearth::home
