#pragma once

#include "actors/library/indexes/indexed_view.hpp"
#include "actors/library/indexes/sorted_list.hpp"
#include "messages/home/list_options.hpp"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace hearth::home {

/// LibraryItems is one caller's access to the library during one request. It translates between
/// stable item ids, `Ref`s (compact handles, valid until the library changes) and full items.
class LibraryItems : public IndexedView {
 public:
  using IndexedView::IndexedView;

  /// Finds any file or container that the caller may see, except the root.
  [[nodiscard]] std::optional<Ref> find(const ItemId& id) const;
  /// Like `find`, but fails with `item_unknown`. A deleted file may give `item_gone` instead.
  [[nodiscard]] Result<Ref> look_up(const ItemId& id) const;
  /// Finds the record of a deleted or imported item that has no file, if the caller may see it.
  [[nodiscard]] std::optional<Ref> find_missing(const ItemId& id) const;
  /// Returns the media files among `ids` that the caller may see, in order and with repeats. An
  /// inaccessible film or episode is replaced by an accessible version, if there is one. With
  /// `with_missing`, a deleted item is returned as missing instead.
  [[nodiscard]] Refs files_among(const std::vector<ItemId>& ids, bool with_missing = false) const;

  [[nodiscard]] bool is_media(Ref ref) const {
    return ref.is_entry() && store().at(ref.slot()).is_media();
  }
  [[nodiscard]] bool is_folder(Ref ref) const {
    return ref.is_entry() && store().at(ref.slot()).is_folder();
  }
  [[nodiscard]] ItemId id(Ref ref) const;
  /// Builds the item without context such as the caller's plays. `ref` must not be the root.
  [[nodiscard]] Item item(Ref ref) const;
  [[nodiscard]] PersonalMarks marks(Ref ref) const;
  /// Returns the caller's own or a shared playlist. `ref` must be in `Ref::Table::playlists`.
  [[nodiscard]] const Playlist& playlist(Ref ref) const;
  /// Returns null if the caller owns the playlist. Precondition: `ref` is in the table `playlists`.
  [[nodiscard]] const ForeignPlaylist* foreign(Ref ref) const;
};

/// Where deleted items are listed: nowhere, in playlists and favourites, or in all personal lists.
enum class Missing : std::uint8_t { hidden, shown, exported };

struct ListChoice {
  Ref container;
  std::vector<SortKey> sort = {};
  bool is_recursive = false;              ///< Lists everything below a folder or the root.
  std::optional<FolderOrder> order = {};  ///< Without a value, the folder's content decides.
  Missing missing = Missing::hidden;
  ItemId subject = {};
  bool only_music = false;
  bool only_photo_folders = false;
  std::uint32_t seed = 0;
  FilmFilter filter = {};
  bool shuffles = false;
  bool continues = false;
  std::shared_ptr<const Selection> selection = {};
  ListForm form = {};
};

/// A list to page through, with its source and cache. It must not outlive its `LibraryItems`.
struct OpenList {
  ListSource source;
  std::shared_ptr<SortedList> cached;
  std::string name;  ///< The cache key. For a personal list, it starts with the account's id.
  bool is_sequence = false;  ///< Items may repeat or lack sort keys, so a cursor holds an index.
  FolderOrder order = FolderOrder::name;

  [[nodiscard]] const Refs& members() const { return cached->members(source); }
  [[nodiscard]] const Refs& sorted() const { return cached->sorted(source); }
  [[nodiscard]] bool advance(WorkBudget& budget) const { return cached->advance(source, budget); }
};

}  // namespace hearth::home
