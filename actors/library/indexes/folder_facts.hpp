#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/photo_shots.hpp"
#include "actors/library/entries/slot_sets.hpp"
#include "actors/library/entries/work_budget.hpp"
#include "actors/library/works/split_images.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace hearth::home {

/// What a folder's files are sorted by. A paging cursor holds the letter.
enum class FolderOrder : char { name = 'n', track = 't', time = 'd' };

/// FolderFacts caches each folder's child count, picture, order and shots, for one `LibraryScope`.
///
/// The facts of a folder are computed from its children on first use, and stay cached until the
/// folder or a child changes. So `touch` must be called for every changed entry before the next
/// query. It drops the facts of the entry, of its parent, and of the folder that the entry has
/// left. Calling `advance` is optional.
class FolderFacts {
 public:
  struct Portraits {
    Slot of_artist = no_slot;  ///< An image file named "artist", such as "artist.jpg".
    Slot of_folder = no_slot;  ///< An image file named "folder", "poster" or "thumb".
  };

  [[nodiscard]] SplitImages& splits() { return splits_; }
  [[nodiscard]] const SplitImages& splits() const { return splits_; }

  /// Invalidates the folders affected by adding, changing or removing the catalogue entry `slot`.
  void touch(const CatalogueStore& store, Slot slot, bool is_present);
  /// Fills the cache in advance, within `budget`. Returns whether every folder has been read once.
  [[nodiscard]] bool advance(const CatalogueStore& store, const LibraryScope& scope,
                             WorkBudget& budget);

  [[nodiscard]] Portraits portraits(const CatalogueStore& store, const LibraryScope& scope,
                                    const ItemId& folder) {
    return of(store, scope, folder).portraits;
  }
  /// Images such as "artist.jpg" in the folders that have the artist's name or sort name.
  [[nodiscard]] std::vector<Slot> portraits_named(const CatalogueStore& store, const Item& artist);
  /// The number of entries that the folder lists, not counting playlist files.
  [[nodiscard]] std::uint32_t child_count(const CatalogueStore& store, const LibraryScope& scope,
                                          const ItemId& folder) {
    return of(store, scope, folder).child_count;
  }
  /// The file whose thumbnail represents the folder, or `no_slot`. If the folder has none, its
  /// first three subfolders are searched, down to `depth` levels.
  [[nodiscard]] Slot picture(const CatalogueStore& store, const LibraryScope& scope,
                             const ItemId& folder, unsigned depth = 2);
  /// Dated photos are sorted by time, unless somebody has numbered their names. Tracks are sorted
  /// by number, unless one occurs twice on a disc, or the albums average fewer than two (a mix).
  [[nodiscard]] FolderOrder order(const CatalogueStore& store, const LibraryScope& scope,
                                  const ItemId& folder);
  [[nodiscard]] const ShotNames& shot_names(const CatalogueStore& store, const LibraryScope& scope,
                                            const ItemId& folder);

 private:
  struct Facts {
    std::uint32_t child_count = 0;
    Slot picture = no_slot;
    Portraits portraits;
    std::vector<Slot> first_subfolders;
    std::optional<FolderOrder> order;
    std::unique_ptr<ShotNames> shot_names;  ///< Null until one of its photos is described.
  };

  Facts& of(const CatalogueStore& store, const LibraryScope& scope, const ItemId& folder);

  /// Cached data about each folder, by its catalogue index. The library's root is `no_slot`.
  std::unordered_map<Slot, Facts> facts_;
  /// Each entry's parent folder when that was cached, to invalidate it if the entry leaves it.
  SparseSlots<std::optional<Slot>> counted_in_;
  std::set<Slot> portrait_files_;
  /// Candidate artist images by normalised folder name. Unset when stale, and rebuilt on demand.
  std::optional<std::unordered_multimap<std::string, Slot>> portraits_by_name_;
  Slot next_unread_ = 0;
  SplitImages splits_;
};

/// Drops case, accents, article and punctuation, so that the folder "AC_DC" matches "AC/DC".
[[nodiscard]] std::string plain_name(std::string_view name);

}  // namespace hearth::home
