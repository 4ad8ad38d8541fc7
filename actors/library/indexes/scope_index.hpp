#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/slot_sets.hpp"
#include "actors/library/indexes/folder_facts.hpp"
#include "actors/library/indexes/library_groups.hpp"
#include "actors/library/indexes/playlist_files.hpp"
#include "actors/library/indexes/search_index.hpp"
#include "actors/library/indexes/sorted_list.hpp"
#include "actors/library/indexes/time_zones.hpp"
#include "actors/library/works/film_cards.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace hearth::home {

class ImageStream;
class SmartLists;

/// The cached sorted lists of one user's part of the library. Each kind of list has its own LRU
/// cache, so that many cheap lists cannot evict a costly one.
struct ScopeLists {
  /// The scope's files and folders in path order, without playlist files and hidden entries.
  std::shared_ptr<SortedList> tree = std::make_shared<SortedList>();
  ListCache views{32};
  ListCache marked{160};  ///< Lists built from any account's favourites, ratings or plays.
  /// Lists that also hold deleted items. When the library changes they are dropped, not patched.
  ListCache with_missing{24};
  ListCache containers{32};
  ListCache searches{4};
  std::shared_ptr<SmartLists> smart = {};  ///< Smart playlists' results, shared by all scopes.
};

/// ScopeIndex holds all that is derived from one scope, the part of the library that a user may
/// see. It indexes no entry outside the scope, so no album, count, picture or revision reveals one.
///
/// Fill a new index by `load`, by an `update` of all slots, or by calling `catch_up` until it
/// returns true. Call `update` after every change of the store, even during `catch_up`. `update` at
/// once decides which entries are in the scope, and to which film and album each file belongs. It
/// defers the details of groups, their search texts and the time zones until `groups`,
/// `group_texts` or `zones` is called. These three calls may touch the cached lists, so make them
/// before reading a list.
class ScopeIndex {
 public:
  ScopeIndex(LibraryScope scope, HomeZone zone)
      : scope_(std::move(scope)), zones_(std::move(zone)) {}
  /// Makes the index of a part of the library. `whole` indexes all of it, and must outlive this.
  ScopeIndex(LibraryScope scope, const ScopeIndex& whole)
      : scope_(std::move(scope)), groups_(&whole.groups_), zones_(whole.zones_.home()) {
    lists_.smart = whole.lists_.smart;
  }

  /// Re-indexes the `changed` slots, which may include free slots and those outside the scope.
  void update(const CatalogueStore& store, const std::vector<Slot>& changed);
  /// Fills a new index from the store, a step at a time. Returns whether it is complete.
  [[nodiscard]] bool catch_up(const CatalogueStore& store, WorkBudget& budget);
  /// Updates the cached lists after `account` changed its favourites, ratings, resume positions or
  /// play counts for `ids`. `known` describes the deleted items that still have such data.
  void touch_marks(const CatalogueStore& store, const CatalogueStore& known,
                   std::string_view account, const std::vector<ItemId>& ids);

  void save(const CatalogueStore& store, ImageStream& image);
  /// Fills a new index from `store`, but reads the albums and other groups from a saved snapshot.
  void load(const CatalogueStore& store, ImageStream& image);

  [[nodiscard]] const LibraryScope& scope() const { return scope_; }
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] bool has(Ref ref) const { return ref.is_entry() && stamps_.get(ref.slot()) != 0; }
  /// False for the entries that no list shows: a whole-CD audio file with a cue sheet, a cue track
  /// that also exists as a file, and the media folder itself if there is only one.
  [[nodiscard]] bool lists(const CatalogueStore& store, Slot slot) const {
    return folders_.splits().is_listed(store, slot) && !store.at(slot).is_lone_folder();
  }
  /// A hash of the entry's metadata, used to detect changes. Zero if the entry is not in the scope.
  [[nodiscard]] std::uint32_t stamp(Slot slot) const { return stamps_.get(slot); }
  /// The entry's metadata hash, or zero if that hash may miss a change other than of its path.
  [[nodiscard]] std::uint32_t whole_stamp(const CatalogueStore& store, Slot slot) const;
  /// A hash of the scope's entries and their availability. A restart alone does not change it.
  [[nodiscard]] std::uint64_t revision() const { return stamp_sum_; }

  /// Defines a list of the entries that pass `accepts`, ordered by path. Sort keys leave out the
  /// folders above a shared folder, because clients see the keys in paging cursors.
  [[nodiscard]] ListSource entries(const CatalogueStore& store,
                                   std::function<bool(Slot)> accepts) const;
  [[nodiscard]] ListSource tree(const CatalogueStore& store) const;

  /// Returns the albums, artists, series and other groups, after updating their titles and details.
  const LibraryGroups& groups(const CatalogueStore& store);
  [[nodiscard]] bool summarise(const CatalogueStore& store, WorkBudget& budget);
  /// An album's or artist's tags. For an artist these are just the sort name and MusicBrainz id.
  [[nodiscard]] TextTags group_tags(const CatalogueStore& store, Slot group);
  /// Brings the search index of albums, artists and other groups up to date, and returns it.
  const SearchIndex& group_texts(const CatalogueStore& store);
  /// Updates the search index of the groups within `budget`, and returns whether it is complete.
  [[nodiscard]] bool make_group_texts(const CatalogueStore& store, WorkBudget& budget);
  /// Infers the time zones of photos and clips. Call it before reading a list sorted by date.
  const TimeZones& zones(const CatalogueStore& store);
  [[nodiscard]] const FilmCards& cards() const { return cards_; }
  /// Whether the timeline shows this photo or clip: it is no artwork, copy or variant of another.
  [[nodiscard]] bool is_in_timeline(Slot file) const { return groups_.group_of(file) != no_slot; }
  /// The id of the track's album, or zero if it is on none.
  [[nodiscard]] ItemId album_of(Slot track) const;
  [[nodiscard]] std::string_view album_artist_of(const CatalogueStore& store, Slot track) const {
    return groups_.album_artist(store, track);
  }
  [[nodiscard]] ScopeLists& lists() { return lists_; }
  [[nodiscard]] FolderFacts& folders() { return folders_; }
  [[nodiscard]] PlaylistFiles& playlist_files() { return playlist_files_; }

 private:
  void touch_lists(Ref ref);

  LibraryScope scope_;
  SparseSlots<std::uint32_t> stamps_;
  std::uint64_t stamp_sum_ = 0;
  std::size_t size_ = 0;
  FilmCards cards_;
  LibraryGroups groups_;
  SearchIndex group_texts_;
  std::set<Slot> without_texts_;  ///< Albums, artists and so on whose search text is outdated.
  /// Caches each artist's sort name and MusicBrainz id for `group_tags`, by the artist's slot.
  std::unordered_map<Slot, std::pair<std::string, std::string>> artist_tags_;
  /// The next catalogue index to read while this index is first filled. Unset once it is full.
  std::optional<Slot> next_unread_ = 0;
  FolderFacts folders_;
  PlaylistFiles playlist_files_;
  TimeZones zones_;
  ScopeLists lists_;
};

}  // namespace hearth::home
