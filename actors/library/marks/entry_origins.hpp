#pragma once
// Keeps `Playlist::origins` beside the entries.

#include "messages/home/personal_events.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace hearth::home {

[[nodiscard]] EntryOrigin origin_at(const Playlist& playlist, std::size_t entry);
void set_origin(Playlist& playlist, std::size_t entry, const EntryOrigin& origin);

/// The origin of an entry after `relink`, which makes the account's `revision`.
[[nodiscard]] EntryOrigin origin_after(EntryOrigin origin, const Relink& relink,
                                       std::uint64_t revision);

/// `relinks` are by their former ids.
void relink_entries(Playlist& playlist, const std::map<ItemId, Relink>& relinks,
                    std::uint64_t revision);

/// An edit that moves an entry, or removes others, leaves it its origin. Only an entry that the
/// edit adds is its owner's choice.
void replace_entries(Playlist& playlist, std::vector<ItemId> items);

}  // namespace hearth::home
