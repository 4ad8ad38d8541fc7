#pragma once
// What an account has from an earlier import, and what its owner has done with that since. An
// import that is repeated undoes none of it.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/personal_events.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace hearth::home {

/// The playlist that an import of this name has made, whatever it is called now. Otherwise one with
/// that name, and with the time of creation and the kind that the import states. Null: there is
/// none.
[[nodiscard]] const Playlist* playlist_like(const std::string& name, std::int64_t created_at_ms,
                                            const LibraryView& view,
                                            std::optional<bool> is_smart = {});

/// Adds `marks` to the record, unless the account has them already or has cleared them since. What
/// has no time is dated when it first arrives, and leaves alone a position that is there.
void add_lacking_marks(const ItemId& id, PersonalMarks marks, const LibraryItems& items,
                       PersonalChanged& event);

}  // namespace hearth::home
