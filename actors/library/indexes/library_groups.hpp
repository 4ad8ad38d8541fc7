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

/// An album, a month or a season, which holds files, or an artist or a genre, which holds albums.
/// A series holds its seasons in `albums`.
struct LibraryGroup {
  ItemId id;
  Collection collection = Collection::folder;  ///< `folder` marks a free slot.
  bool is_compilation = false;
  bool is_audiobook = false;
  /// An artist lists the albums that only credit it, as a composer for instance, if they are most.
  bool lists_credits = false;
  std::uint32_t roles = 0;  ///< Of an artist, on all its albums.
  Slot witness = no_slot;   ///< The track whose tags describe this album or artist.
  TextId genre = {};
  std::uint32_t year = 0;
  Slot picture = no_slot;
  std::int64_t added_at_ms = 0;  ///< Of its newest file.
  std::uint64_t duration_ms = 0;
  std::uint64_t digest = 0;  ///< Of all that an album was summarised from. Zero: unknown.
  std::string title;         ///< Empty for the album of an artist's tracks that have no album tag.
  std::string artist;
  std::vector<Slot> holders;  ///< The artists and genres that list this album.
  std::map<Slot, AlbumLink> albums;

  [[nodiscard]] bool lists(const AlbumLink& link) const {
    return lists_credits || link.roles == 0 || (link.roles & main_roles) != 0;
  }
};

/// LibraryGroups groups the files of one scope, and knows nothing of other files. `update` keeps
/// `group_of`, `files` and the ids of albums current. All else is valid only without a backlog.
class LibraryGroups {
 public:
  /// `whole` are the groups of the whole library. They outlive these, and save reading an album
  /// again of which this scope has exactly the same.
  explicit LibraryGroups(const LibraryGroups* whole = nullptr) : whole_(whole) {}

  /// While they are frozen, `update` does nothing: groups from an image have all files already.
  void set_frozen(bool is_frozen) { is_frozen_ = is_frozen; }
  [[nodiscard]] bool is_frozen() const { return is_frozen_; }
  /// `present` are new or changed entries, and `absent` are those that left the scope. Returns the
  /// other files that moved to another album or month as a result.
  std::vector<Slot> update(const CatalogueStore& store, const LibraryScope& scope,
                           const TimeZones& zones, const std::vector<Slot>& present,
                           const std::vector<Slot>& absent);
  /// A hash of all that a summary reads of an entry, or zero if there is none.
  using StampOf = std::function<std::uint32_t(Slot)>;
  /// Works off some of the `backlog`, and returns the groups that were added, changed or removed.
  std::vector<Slot> summarise(const CatalogueStore& store, const LibraryScope& scope,
                              const StampOf& stamp_of, WorkBudget& budget);
  [[nodiscard]] std::size_t backlog() const { return stale_.size() + stale_holders_.size(); }

  /// An album is also found by the id that a track's own tags give, if no other album has that.
  [[nodiscard]] Slot find(const ItemId& id) const;
  [[nodiscard]] const LibraryGroup& at(Slot group) const { return groups_[group]; }
  [[nodiscard]] Slot slot_count() const { return static_cast<Slot>(groups_.size()); }
  /// The album of a track, the month of a photo or clip, the season of an episode, or `no_slot`.
  [[nodiscard]] Slot group_of(Slot file) const { return files_.set_of(file); }
  [[nodiscard]] const std::vector<Slot>& files(Slot group) const { return files_.members(group); }
  /// The artist of a track's album. It is never empty, and is valid without `summarise`.
  [[nodiscard]] std::string_view album_artist(const CatalogueStore& store, Slot track) const {
    return AlbumLinks(store, credits_).album_artist(track);
  }
  [[nodiscard]] std::vector<ArtistCredit> credits(const CatalogueStore& store, Slot track) const {
    return credits_in(AlbumLinks(store, credits_).roles_of(track));
  }
  [[nodiscard]] ItemId artist_id(const ArtistCredit& credit) const;
  [[nodiscard]] const Namesakes& namesakes() const { return namesakes_; }
  /// The text tags of an album or an artist.
  [[nodiscard]] TextTags tags(const CatalogueStore& store, const LibraryGroup& group) const;

 private:
  friend struct ImageMembers;

  /// The previous result of `group_for`. Consecutive files usually have the same group.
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

  std::deque<LibraryGroup> groups_;
  std::vector<Slot> free_;
  SlotIndex by_id_;
  SlotSets files_;
  AlbumCredits credits_;
  Namesakes namesakes_;
  std::set<Slot> stale_;
  std::set<Slot> stale_holders_;  ///< Artists, genres and series, which wait for their albums.
  /// The albums whose tracks have changed in this `update`, each by its first edition.
  std::set<Slot> undivided_;
  std::map<Slot, std::vector<Slot>> later_editions_;  ///< By the first.
  std::map<Slot, Slot> first_editions_;               ///< By the later one.
  std::set<std::pair<ItemId, Slot>> by_other_id_;
  std::map<Slot, std::set<ItemId>> other_ids_;
  PhotoCopies copies_;
  bool is_frozen_ = false;
  const LibraryGroups* whole_;
};

}  // namespace hearth::home
