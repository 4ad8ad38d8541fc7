#pragma once

#include "actors/library/catalogue/catalogue_machine.hpp"
#include "actors/library/entries/work_budget.hpp"
#include "actors/library/indexes/library_view.hpp"
#include "actors/library/names/home_zone.hpp"
#include "messages/base/result.hpp"
#include "messages/home/home_messages.hpp"
#include "messages/home/list_messages.hpp"

#include <memory>
#include <vector>

namespace hearth::home {

class ImageStream;
class LibraryItems;
class ScopeIndex;

/// CatalogueIndex answers browse, search and show. It follows the store through `update`. Questions
/// fill its caches, but no answer depends on what is cached.
///
/// A cursor holds the sort key of the last item. So whatever changes between two pages, an item
/// that is present throughout and keeps its key is given exactly once.
class CatalogueIndex {
 public:
  CatalogueIndex();
  explicit CatalogueIndex(HomeZone zone);
  CatalogueIndex(CatalogueIndex&& other) noexcept;
  CatalogueIndex& operator=(CatalogueIndex&& other) noexcept;
  ~CatalogueIndex();

  /// The app's first search must not wait for their order.
  void sort_searched_lists(const CatalogueMachine& machine);
  void save(const CatalogueMachine& machine, ImageStream& image);
  /// As `restore`. If `image` is not good afterwards, only `restore` may follow.
  void load(const CatalogueMachine& machine, ImageStream& image);
  /// Saves or loads the lists that follow from marks. They fit only the same personal data.
  void transfer_marked_lists(ImageStream& image);

  void update(const CatalogueStore& store, const std::vector<Slot>& changed);
  /// Takes the place of all that was applied before.
  void restore(const CatalogueMachine& machine);
  /// One of these two must be called after each change to the account's `PersonalData`. The second
  /// keeps the lists of marks. It serves if only `ids` have other marks, and no playlist has any.
  void forget_personal(const AccountId& account);
  void touch_personal(const LibraryView& view, const std::vector<ItemId>& ids);
  /// Must be called when the descriptions of missing items have changed.
  void forget_missing();

  // Each of these does a step of the work that answers need, and returns whether nothing is left.
  // None has to be called: an answer does at once whatever is left.

  /// For `show` of the item, or a search in it.
  [[nodiscard]] bool prepare(const ItemId& item, const LibraryView& view, WorkBudget& budget) const;
  [[nodiscard]] bool prepare(const BrowseItems& query, const LibraryView& view,
                             WorkBudget& budget) const;
  [[nodiscard]] bool prepare(const SearchItems& query, const LibraryView& view,
                             WorkBudget& budget) const;
  /// For the albums, artists and other groups of the view.
  [[nodiscard]] bool prepare_groups(const LibraryView& view, WorkBudget& budget) const;
  /// For all lists that apps ask for when they open.
  [[nodiscard]] bool warm(const LibraryView& view, WorkBudget& budget) const;

  /// Errors: `item_unknown`, `item_gone`, `cursor_invalid`, `value_invalid` (`limit`, or a parent
  /// that is no container). A page may be shorter than `limit` so that it fits an envelope.
  [[nodiscard]] Result<ItemsPage> browse(const BrowseItems& query, const LibraryView& view) const;
  /// Errors: those of `browse` and of `SearchQuery::parse`.
  [[nodiscard]] Result<ItemsPage> search(const SearchItems& query, const LibraryView& view) const;
  /// Errors: `item_unknown`, `item_gone`.
  [[nodiscard]] Result<ItemsPage> show(const ShowItem& query, const LibraryView& view) const;
  /// Whether `item` is a direct member of `container`.
  [[nodiscard]] bool lists(const ItemId& container, const ItemId& item,
                           const LibraryView& view) const;
  /// Valid while `view` is, and until this is asked about another scope.
  [[nodiscard]] LibraryItems items(const LibraryView& view) const;

 private:
  struct State;

  [[nodiscard]] ScopeIndex& index_of(const LibraryView& view) const;
  /// Null while the index of the scope is not complete.
  [[nodiscard]] ScopeIndex* index_of(const LibraryView& view, WorkBudget& budget) const;

  HomeZone zone_;
  std::unique_ptr<State> state_;
};

/// Whether answers about the item need neither groups nor lists of marks, as for files and folders.
[[nodiscard]] bool is_plain_subject(const CatalogueStore& store, const ItemId& item);

}  // namespace hearth::home
