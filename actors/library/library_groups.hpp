#pragma once

#include "actors/library/album_credits.hpp"
#include "actors/library/catalogue_store.hpp"
#include "actors/library/slot_sets.hpp"

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// An album or a month, which holds files, or an artist or a genre, which holds albums.
struct LibraryGroup {
  ItemId id;
  Collection collection = Collection::folder;  ///< `folder` marks a free slot.
  bool is_compilation = false;
  TextId genre = {};
  std::uint32_t year = 0;
  Slot picture = no_slot;
  std::int64_t added_at_ms = 0;  ///< Of its newest file.
  std::uint64_t duration_ms = 0;
  std::string title;  ///< Empty for the album of an artist's tracks that have no album tag.
  std::string artist;
  std::vector<Slot> holders;           ///< The artists and genres that list this album.
  std::map<Slot, std::string> albums;  ///< Each with its spelling of this artist or genre.
};

/// LibraryGroups groups the files of one scope, and knows nothing of other files. `update` keeps
/// `group_of`, `files` and the ids of albums current. All else is valid only after `summarise`.
class LibraryGroups {
 public:
  /// `present` are new or changed entries, and `absent` are those that left the scope. Returns the
  /// other tracks that moved to another album as a result.
  std::vector<Slot> update(const CatalogueStore& store, const std::vector<Slot>& present,
                           const std::vector<Slot>& absent);
  /// Returns the groups that were added, changed or removed.
  std::vector<Slot> summarise(const CatalogueStore& store, const LibraryScope& scope);
  [[nodiscard]] std::size_t backlog() const { return stale_.size(); }

  [[nodiscard]] Slot find(const ItemId& id) const;
  [[nodiscard]] const LibraryGroup& at(Slot group) const { return groups_[group]; }
  [[nodiscard]] Slot slot_count() const { return static_cast<Slot>(groups_.size()); }
  /// The album of a track, the month of a photo or film, or `no_slot`.
  [[nodiscard]] Slot group_of(Slot file) const { return files_.set_of(file); }
  [[nodiscard]] const std::vector<Slot>& files(Slot group) const { return files_.members(group); }

 private:
  /// The previous result of `group_for`. Consecutive files usually have the same group.
  struct LastGroup {
    Collection collection = Collection::folder;
    std::string name;
    std::string_view credit;
    Slot group = no_slot;
  };

  Slot group_for(const CatalogueStore& store, Slot file, LastGroup& last);
  Slot find_or_add(Collection collection, const ItemId& id);
  bool move(Slot file, Slot group);
  void summarise_files(const CatalogueStore& store, const LibraryScope& scope, Slot slot);
  void summarise_albums(LibraryGroup& group) const;
  void link_album(const CatalogueStore& store, Slot album);

  std::deque<LibraryGroup> groups_;
  std::vector<Slot> free_;
  SlotIndex by_id_;
  SlotSets files_;
  AlbumCredits credits_;
  std::set<Slot> stale_;
};

}  // namespace hearth::home
