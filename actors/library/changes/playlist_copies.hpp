#pragma once
// Other servers list a media folder's playlist files among their playlists, so an import brings
// copies of them. The file is kept and the copy is dropped, whichever of the two arrives first.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/personal_events.hpp"
#include "messages/home/personal_messages.hpp"

#include <map>
#include <optional>
#include <string>

namespace hearth::home {

/// Returns the id of the change that creates `playlist` as an imported copy. The playlist's id is
/// derived from it, and so encodes `origin` without a stored field.
[[nodiscard]] ChangeId copy_change_id(const AccountId& account, const Playlist& playlist,
                                      PlaylistOrigin origin);
/// Returns where `playlist` came from. An imported copy counts as `own` once the user has edited,
/// shared, favourited or rated it.
[[nodiscard]] PlaylistOrigin origin_of(const LibraryView& view, const Playlist& playlist);

/// PlaylistOriginals finds the visible playlist file that an imported playlist is a copy of.
class PlaylistOriginals {
 public:
  /// `items` must outlive this object.
  explicit PlaylistOriginals(const LibraryItems& items);

  /// Returns the playlist file with the name and entries of `copy`. A read-only copy also matches a
  /// smart playlist file with its name, or the file that its comment names. `own` matches nothing.
  [[nodiscard]] std::optional<Ref> find(const Playlist& copy, PlaylistOrigin origin) const;
  [[nodiscard]] bool is_empty() const { return by_name_.empty(); }

 private:
  const LibraryItems& items_;
  std::multimap<std::string, Ref> by_name_;
};

}  // namespace hearth::home
