#pragma once
// Another server lists the playlist files of a media folder among its playlists, so an import
// brings copies of them. A copy gives way to its file, whichever of the two arrives first.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/personal_events.hpp"
#include "messages/home/personal_messages.hpp"

#include <map>
#include <optional>
#include <string>

namespace hearth::home {

/// The id of the change that creates `playlist` as a copy. The playlist's id follows from it, and
/// so remembers the origin without a stored field.
[[nodiscard]] ChangeId copy_change_id(const AccountId& account, const Playlist& playlist,
                                      PlaylistOrigin origin);
/// `own` also for a copy that its owner has edited, shared or marked.
[[nodiscard]] PlaylistOrigin origin_of(const LibraryView& view, const Playlist& playlist);

/// PlaylistOriginals finds the file that a copy stands for, among those that the caller sees.
class PlaylistOriginals {
 public:
  /// `items` outlives this object.
  explicit PlaylistOriginals(const LibraryItems& items);

  /// The file has the copy's name and entries. For a read-only copy, a smart file with its name
  /// will do too, and so will the file that its comment names.
  [[nodiscard]] std::optional<Ref> find(const Playlist& copy, PlaylistOrigin origin) const;
  [[nodiscard]] bool is_empty() const { return by_name_.empty(); }

 private:
  const LibraryItems& items_;
  std::multimap<std::string, Ref> by_name_;
};

}  // namespace hearth::home
