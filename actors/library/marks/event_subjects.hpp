#pragma once
// Which items and playlists a change or an event of personal data concerns.

#include "messages/home/personal_events.hpp"
#include "messages/home/personal_messages.hpp"

#include <vector>

namespace hearth::home {

/// The item, playlist or queue that `change` is about. A new playlist's id is a hash, so that a
/// caller cannot choose the id of something else.
[[nodiscard]] ItemId subject_of(const PersonalChange& change);

/// The playlist that a caller creates, edits or deletes by `event`. Otherwise zero.
[[nodiscard]] ItemId playlist_of(const PersonalChanged& event);
/// The items that a caller puts into a playlist by `event`.
[[nodiscard]] const std::vector<ItemId>& entries_of(const PersonalChanged& event);
/// The comment, rules and sharing that a caller gives a playlist by `event`.
[[nodiscard]] PlaylistEdit edit_of(const PersonalChanged& event);
/// The items whose marks `event` sets. Those that it only moves to another id are not among them.
[[nodiscard]] std::vector<ItemId> items_marked_by(const PersonalChanged& event);

}  // namespace hearth::home
