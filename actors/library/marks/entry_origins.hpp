#pragma once
// Keeps `Playlist::origins`, which says how each entry came to its file, in step with the entries.

#include "messages/home/personal_events.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace hearth::home {

[[nodiscard]] EntryOrigin origin_at(const Playlist& playlist, std::size_t entry);
void set_origin(Playlist& playlist, std::size_t entry, const EntryOrigin& origin);

/// Returns a playlist entry's origin after `relink` has pointed it at another file. An uncertain
/// match records the account's `revision`, so that earlier share links do not expose that file.
[[nodiscard]] EntryOrigin origin_after(EntryOrigin origin, const Relink& relink,
                                       std::uint64_t revision);

/// Points the entries at their new files. `relinks` is keyed by `Relink::from`.
void relink_entries(Playlist& playlist, const std::map<ItemId, Relink>& relinks,
                    std::uint64_t revision);

/// Sets the playlist's entries to `items`. An entry that was already there keeps its origin, even
/// at another position. A new entry gets the default origin: its owner chose the file.
void replace_entries(Playlist& playlist, std::vector<ItemId> items);

}  // namespace hearth::home
