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

/// The cached lists of a scope. Lists that are cheap to build cannot evict the others.
struct ScopeLists {
  std::shared_ptr<SortedList> tree = std::make_shared<SortedList>();  ///< All files and folders.
  ListCache views{32};
  ListCache marked{160};  ///< Those of marked_lists.hpp, for all accounts.
  /// Those that also have missing items. No touch tells of these, so any scan drops them.
  ListCache with_missing{24};
  ListCache containers{32};
  ListCache searches{4};
  std::shared_ptr<SmartLists> smart = {};  ///< All scopes have the same.
};

/// ScopeIndex holds everything that is derived from the entries of one scope. It never takes in
/// another entry, so no album, count, picture or revision can tell of one.
class ScopeIndex {
 public:
  explicit ScopeIndex(LibraryScope scope) : scope_(std::move(scope)) {}
  /// For a part of the library. `whole` outlives it.
  ScopeIndex(LibraryScope scope, const ScopeIndex& whole)
      : scope_(std::move(scope)), groups_(&whole.groups_) {
    lists_.smart = whole.lists_.smart;
  }

  /// `changed` may hold any slots of the store.
  void update(const CatalogueStore& store, const std::vector<Slot>& changed);
  /// Fills a new index from the store, a step at a time. Returns whether it is complete.
  [[nodiscard]] bool catch_up(const CatalogueStore& store, WorkBudget& budget);
  /// Says that an account has changed the marks of these items. `known` describes missing ones.
  void touch_marks(const CatalogueStore& store, const CatalogueStore& known,
                   std::string_view account, const std::vector<ItemId>& ids);

  void save(const CatalogueStore& store, ImageStream& image);
  /// As a first `update` with all slots, but the groups come from `image`.
  void load(const CatalogueStore& store, ImageStream& image);

  [[nodiscard]] const LibraryScope& scope() const { return scope_; }
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] bool has(Ref ref) const { return ref.is_entry() && stamps_.get(ref.slot()) != 0; }
  /// Whether lists may hold this entry of the scope.
  [[nodiscard]] bool lists(const CatalogueStore& store, Slot slot) const {
    return folders_.splits().is_listed(store, slot) && !store.at(slot).is_lone_folder();
  }
  /// A hash of the entry. Zero: it is not in the scope.
  [[nodiscard]] std::uint32_t stamp(Slot slot) const { return stamps_.get(slot); }
  /// The same if it covers all that indexes know of the entry except its path, and otherwise zero.
  [[nodiscard]] std::uint32_t whole_stamp(const CatalogueStore& store, Slot slot) const;
  /// A hash of the entries and their availability. It is the same after a restart.
  [[nodiscard]] std::uint64_t revision() const { return stamp_sum_; }

  /// The entries that `accepts` takes, in the order of their paths. A key starts at the shared
  /// folder, because cursors carry it.
  [[nodiscard]] ListSource entries(const CatalogueStore& store,
                                   std::function<bool(Slot)> accepts) const;
  /// The source of `ScopeLists::tree`.
  [[nodiscard]] ListSource tree(const CatalogueStore& store) const;

  /// The groups, with their summaries brought up to date.
  const LibraryGroups& groups(const CatalogueStore& store);
  /// Does a step of the work of `groups`, and returns whether nothing is left.
  [[nodiscard]] bool summarise(const CatalogueStore& store, WorkBudget& budget);
  /// As `LibraryGroups::tags`, but quick for artists.
  [[nodiscard]] TextTags group_tags(const CatalogueStore& store, Slot group);
  /// Brought up to date. Lists that are not searched do not wait for them.
  const SearchIndex& group_texts(const CatalogueStore& store);
  /// Does a step of the work of `group_texts`, and returns whether nothing is left.
  [[nodiscard]] bool make_group_texts(const CatalogueStore& store, WorkBudget& budget);
  /// Brought up to date. Call it before a list that is ordered by it is read.
  const TimeZones& zones(const CatalogueStore& store);
  [[nodiscard]] const FilmCards& cards() const { return cards_; }
  /// Of a photo or a clip: whether it is neither artwork nor a file that another one stands for.
  [[nodiscard]] bool is_in_timeline(Slot file) const { return groups_.group_of(file) != no_slot; }
  /// Zero if the track is on no album.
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
  std::set<Slot> without_texts_;  ///< The groups that have changed since their texts were made.
  /// The sort name and the MusicBrainz id of the artists that have been asked for.
  std::unordered_map<Slot, std::pair<std::string, std::string>> artist_tags_;
  std::optional<Slot> next_unread_ = 0;  ///< Nothing: `catch_up` has finished.
  FolderFacts folders_;
  PlaylistFiles playlist_files_;
  TimeZones zones_;
  ScopeLists lists_;
};

}  // namespace hearth::home
