#pragma once
// What each container holds, and in which order.

#include "actors/library/indexes/sorted_list.hpp"
#include "actors/library/lists/library_items.hpp"
#include "messages/home/list_options.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace hearth::home {

/// Whether personal lists include their deleted items. See `ListOptions`.
enum class Missing : std::uint8_t { hidden, shown, exported };

/// Selects a list and its order.
struct ListChoice {
  Ref container;
  std::vector<SortKey> sort = {};
  bool is_recursive = false;  ///< Lists everything below a folder or the root.
  /// Whether a folder is sorted by track number. Without a value, the folder's content decides.
  std::optional<bool> by_track = {};
  Missing missing = Missing::hidden;
  // The remaining fields are copied from `ListOptions`.
  ItemId subject = {};
  bool only_music = false;
  bool only_photo_folders = false;
  std::uint32_t seed = 0;
  FilmFilter filter = {};
  bool shuffles = false;
  bool continues = false;
  std::shared_ptr<const Selection> selection = {};
};

[[nodiscard]] ListChoice choice_of(Ref container, const ListOptions& options, bool is_recursive);

/// A list with its cache entry. It refers to the `LibraryItems` that it was opened with.
struct OpenList {
  ListSource source;
  std::shared_ptr<SortedList> cached;
  std::string name;  ///< The cache key in the scope. A personal list's starts with the account.
  bool is_sequence = false;  ///< It may have repeats, so a key does not identify a position.
  bool by_track = false;

  [[nodiscard]] const Refs& members() const { return cached->members(source); }
  [[nodiscard]] const Refs& sorted() const { return cached->sorted(source); }
  [[nodiscard]] bool advance(WorkBudget& budget) const { return cached->advance(source, budget); }
};

/// Precondition: `choice.container` is no media file.
[[nodiscard]] OpenList open_list(const LibraryItems& items, const ListChoice& choice);

/// Returns a function that makes the sort key of any item for the field and direction in `sort`.
[[nodiscard]] std::function<std::string(Ref)> field_keys(const LibraryItems& items, SortKey sort);

/// Returns a text that identifies the sort order, for use in the names of cached lists.
[[nodiscard]] std::string sort_name(const std::vector<SortKey>& sort);

}  // namespace hearth::home
