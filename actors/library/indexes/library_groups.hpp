#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/slot_sets.hpp"
#include "actors/library/entries/work_budget.hpp"
#include "actors/library/indexes/album_links.hpp"
#include "actors/library/indexes/namesakes.hpp"
#include "actors/library/indexes/time_zones.hpp"
#include "actors/library/works/album_credits.hpp"
#include "actors/library/works/photo_copies.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::home {

/// A collection derived from the files' metadata. An album, a month of photos or a TV season holds
/// files. An artist or a genre holds albums, and a series holds its seasons in `albums`.
struct LibraryGroup {
  ItemId id;
  Collection collection = Collection::folder;  ///< `folder` means that this record is unused.
  bool is_compilation = false;
  bool is_audiobook = false;
  /// True if most of an artist's albums credit the artist only in a minor role, such as composer.
  /// Only then does the artist's list of albums include those albums.
  bool lists_credits = false;
  std::uint32_t roles = 0;  ///< For an artist: the `ArtistRole` bits from all its albums.
  Slot witness = no_slot;   ///< The track whose tags describe this album or artist.
  TextId genre = {};
  std::uint32_t year = 0;
  Slot picture = no_slot;
  std::int64_t added_at_ms = 0;  ///< When the group's newest file was added.
  std::uint64_t duration_ms = 0;
  std::uint64_t digest = 0;  ///< Hash of an album's tracks, to detect changes. Zero: unknown.
  std::string title;         ///< Empty for the album of an artist's tracks that have no album tag.
  std::string artist;
  std::vector<Slot> holders;  ///< An album's artists and genres, or a season's series.
  std::map<Slot, AlbumLink> albums;

  [[nodiscard]] bool lists(const AlbumLink& link) const {
    return lists_credits || link.roles == 0 || (link.roles & main_roles) != 0;
  }
};

/// LibraryGroups sorts the files that one user may see into albums, artists, genres, months,
/// seasons and series. A file is in at most one group, which is an album, a month or a season.
/// Artists, genres and series hold those groups instead of files.
///
/// A change takes two calls. `update` at once refreshes `group_of`, `files` and album ids, and
/// marks the affected groups as stale. `summarise` then refreshes the stale groups, and frees the
/// slots of empty groups for reuse. All else, such as titles and artists' albums, is valid only
/// once `summarise` has reduced `backlog` to zero.
class LibraryGroups {
 public:
  /// `whole` holds the groups of the entire library, and must outlive this object. If an album is
  /// identical here and in `whole`, its artists and genres are copied instead of read again.
  explicit LibraryGroups(const LibraryGroups* whole = nullptr) : whole_(whole) {}

  /// While frozen, `update` does nothing, so that loading a snapshot does not regroup every file.
  void set_frozen(bool is_frozen) { is_frozen_ = is_frozen; }
  [[nodiscard]] bool is_frozen() const { return is_frozen_; }
  /// Regroups the new or changed entries in `present`, and removes those in `absent` from their
  /// groups. Returns the files that moved to another album or month as a side effect.
  std::vector<Slot> update(const CatalogueStore& store, const LibraryScope& scope,
                           const TimeZones& zones, const std::vector<Slot>& present,
                           const std::vector<Slot>& absent);
  /// Hashes an entry's metadata, so that unchanged albums are skipped. Zero means "assume changed".
  using StampOf = std::function<std::uint32_t(Slot)>;
  /// Refreshes outdated albums, artists and so on within `budget`, and returns those it changed.
  std::vector<Slot> summarise(const CatalogueStore& store, const LibraryScope& scope,
                              const StampOf& stamp_of, WorkBudget& budget);
  [[nodiscard]] std::size_t backlog() const { return stale_.size() + stale_holders_.size(); }

  /// Finds a group by id, or returns `no_slot`. An album is also found by the id that a track's own
  /// tags would give it, and any group by its `exact_group_id`s, so that favourites and links saved
  /// under such an id still resolve.
  [[nodiscard]] Slot find(const ItemId& id) const;
  [[nodiscard]] const LibraryGroup& at(Slot group) const { return groups_[group]; }
  [[nodiscard]] Slot slot_count() const { return static_cast<Slot>(groups_.size()); }
  /// The album of a track, the month of a photo or clip, the season of an episode, or `no_slot`.
  [[nodiscard]] Slot group_of(Slot file) const { return files_.set_of(file); }
  [[nodiscard]] const std::vector<Slot>& files(Slot group) const { return files_.members(group); }
  /// The id that the album of `track` has in the entire library, or zero if that is not known yet.
  [[nodiscard]] ItemId id_in_whole(Slot track) const {
    const auto& all = whole_ == nullptr ? *this : *whole_;
    return all.group_of(track) == no_slot ? ItemId{} : all.at(all.group_of(track)).id;
  }
  /// The artist of a track's album. It is never empty, and is valid without `summarise`.
  [[nodiscard]] std::string_view album_artist(const CatalogueStore& store, Slot track) const {
    return AlbumLinks(store, credits_).album_artist(track);
  }
  [[nodiscard]] std::vector<ArtistCredit> credits(const CatalogueStore& store, Slot track) const {
    return credits_in(AlbumLinks(store, credits_).roles_of(track));
  }
  [[nodiscard]] ItemId artist_id(const ArtistCredit& credit) const;
  [[nodiscard]] const Namesakes& namesakes() const { return namesakes_; }
  [[nodiscard]] TextTags tags(const CatalogueStore& store, const LibraryGroup& group) const;

 private:
  friend struct ImageMembers;

  /// Caches the album or month found for the previous file, as the next file usually shares it.
  struct LastGroup {
    Collection collection = Collection::folder;
    std::string name;
    std::string_view credit;
    Slot group = no_slot;
  };

  Slot group_for(const CatalogueStore& store, const LibraryScope& scope, const TimeZones& zones,
                 Slot file, LastGroup& last);
  [[nodiscard]] Slot find_exactly(const ItemId& id) const;
  void divide(const CatalogueStore& store, const LibraryScope& scope, Slot album,
              std::vector<Slot>& moved);
  Slot find_or_add(Collection collection, const ItemId& id);
  bool move(Slot file, Slot group);
  void summarise_files(const CatalogueStore& store, const LibraryScope& scope, Slot slot);
  void summarise_albums(LibraryGroup& group) const;
  void link_season(const CatalogueStore& store, const LibraryScope& scope, Slot slot);
  void link_album(const CatalogueStore& store, Slot album);
  [[nodiscard]] bool copy_links(Slot album);
  AlbumLink& link(Slot album, Collection collection, std::string_view name);
  [[nodiscard]] std::uint64_t digest_of(const CatalogueStore& store, Slot album,
                                        const StampOf& stamp_of) const;
  void divide_artists();
  void note_other_ids(const CatalogueStore& store, Slot album);
  void note_spellings(Slot holder);
  void set_other_ids(Slot group, std::set<ItemId> ids);

  std::deque<LibraryGroup> groups_;
  std::vector<Slot> free_;
  SlotIndex by_id_;
  SlotSets files_;
  AlbumCredits credits_;
  Namesakes namesakes_;
  std::set<Slot> stale_;
  std::set<Slot> stale_holders_;  ///< Artists, genres and series to refresh after their albums.
  /// The albums whose tracks changed, and which must be split into editions (releases) again.
  std::set<Slot> undivided_;
  std::map<Slot, std::vector<Slot>> later_editions_;  ///< First edition of an album -> the rest.
  std::map<Slot, Slot> first_editions_;               ///< Later edition of an album -> the first.
  std::set<std::pair<ItemId, Slot>> by_other_id_;
  std::map<Slot, std::set<ItemId>> other_ids_;
  PhotoCopies copies_;
  bool is_frozen_ = false;
  const LibraryGroups* whole_;
};

}  // namespace hearth::home
