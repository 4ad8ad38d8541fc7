#pragma once

#include "actors/library/entries/slot_index.hpp"
#include "actors/library/entries/work_budget.hpp"
#include "messages/base/ids.hpp"

#include <compare>
#include <cstdint>
#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::home {

/// Ref is a four-byte handle (table and index) of a list item. A library change may invalidate it.
class Ref {
 public:
  enum class Table : std::uint8_t {
    entries,    ///< The item is a file or folder, by its index in the catalogue.
    groups,     ///< The item is an album, artist, series or the like, by its `LibraryGroups` index.
    playlists,  ///< An index into the user's own playlists, followed by those shared by others.
    views,      ///< The item is a built-in list such as "albums". Index 0 is the library's root.
    missing,    ///< A deleted or imported item that has no file, by its slot in `KnownItems`.
  };

  Ref() : Ref(root()) {}
  Ref(Table table, Slot slot) : bits_(static_cast<std::uint32_t>(table) << slot_bits | slot) {}
  [[nodiscard]] static Ref root() { return {Table::views, 0}; }

  [[nodiscard]] Table table() const { return static_cast<Table>(bits_ >> slot_bits); }
  [[nodiscard]] Slot slot() const { return bits_ & ((1U << slot_bits) - 1); }
  [[nodiscard]] bool is_entry() const { return table() == Table::entries; }
  [[nodiscard]] bool is_group() const { return table() == Table::groups; }
  [[nodiscard]] bool is_missing() const { return table() == Table::missing; }
  friend auto operator<=>(const Ref&, const Ref&) = default;

 private:
  static constexpr unsigned slot_bits = 29;
  std::uint32_t bits_;
};

using Refs = std::vector<Ref>;

[[nodiscard]] Refs refs_to(Ref::Table table, const std::vector<Slot>& slots);
[[nodiscard]] Refs refs_below(Ref::Table table, std::size_t count);

/// ListSource defines a list by functions, and holds no items. The functions may refer to the
/// objects of one request, so each request makes a new source, and only the `SortedList` is cached.
/// A full build tests only the `candidates`, but an update tests any touched item. So that both
/// give the same list, `candidates` must return every item that `contains` accepts.
struct ListSource {
  std::function<Refs()> candidates;
  /// Whether an item belongs in the list. It must handle any `Ref`, even a deleted item's. If it is
  /// unset, all candidates belong, and any change rebuilds the list.
  std::function<bool(Ref)> contains;
  /// Makes the sort key. If this function is unset, the list keeps the order of the candidates.
  std::function<std::string(Ref)> key;
  /// Optional: makes a cheaper prefix of `key`, to save calls of `key` where the prefixes differ.
  std::function<std::string(Ref)> leading_key = {};
  /// Optional: does slow work that `candidates` needs, within a budget. Returns whether it is done.
  std::function<bool(WorkBudget&)> prepare = {};
};

/// What the description of a playlist or the queue says about all its files.
struct ListTotals {
  std::uint64_t duration_ms = 0;
  ItemId picture;                ///< The first file that has one.
  std::uint64_t digest = 0;      ///< Of the ids in their order.
  std::int64_t added_at_ms = 0;  ///< Of the newest file.
};

/// SortedList caches the members of one list and their order, but not their sort keys. Every call
/// must pass a `ListSource` that defines that same list. The list is built on first use. From then
/// on, the cached members are correct except for the items in `touched_`. So the owner must call
/// `touch` for every item that may have joined the list, left it or got another sort key.
///
/// `members` and `sorted` first remove the touched items and insert them again, or rebuild the list
/// if very many items were touched. Both do all outstanding work at once. To spread that work over
/// several steps, call `advance` until it returns true before reading the list.
class SortedList {
 public:
  /// Records that the item `ref` may have joined or left the list, or have a new sort key.
  void touch(Ref ref);
  /// Replaces the members with `refs`, which were saved in sorted order.
  void assume_sorted(Refs refs) {
    *this = {};
    refs_ = std::move(refs);
    is_built_ = is_sorted_ = true;
  }
  /// Returns the members, which may be unsorted: it only finishes a sort that is under way.
  const Refs& members(const ListSource& source);
  const Refs& sorted(const ListSource& source);
  /// Builds and sorts the list within `budget`, and returns whether it is done. The library may
  /// change between calls. If `source` lacks `contains` or `key`, this only runs its `prepare`.
  [[nodiscard]] bool advance(const ListSource& source, WorkBudget& budget);

  [[nodiscard]] bool is_sorted() const { return is_built_ && is_sorted_; }
  [[nodiscard]] std::size_t backlog() const { return touched_.size(); }
  /// The caller fills it in, and the next `touch` clears it.
  [[nodiscard]] std::optional<ListTotals>& totals() { return totals_; }

 private:
  friend class ListCache;
  class Build;

  void patch(const ListSource& source, std::size_t count_max = SIZE_MAX);

  Refs refs_;
  Refs touched_;
  std::optional<ListTotals> totals_;
  std::shared_ptr<Build> build_;  ///< Set only while `advance` is building the list.
  bool is_built_ = false;
  bool is_sorted_ = false;
};

void sort_refs(Refs& refs, const ListSource& source);

/// ListCache is an LRU cache of `SortedList`s, keyed by name.
class ListCache {
 public:
  explicit ListCache(std::size_t lists_max) : lists_max_(lists_max) {}

  /// Returns the named list. A missing one is created, and may evict the least recently used.
  [[nodiscard]] std::shared_ptr<SortedList> get(const std::string& name);
  void touch(Ref ref, std::string_view name_prefix = {});
  void forget(std::string_view name_prefix);

  struct Saved {
    std::string name;
    Refs sorted;
    Refs touched;
  };
  /// The lists to write to a snapshot: those that are sorted and hold only entries and groups,
  /// because only the slots of these two tables are the same after loading.
  [[nodiscard]] std::vector<Saved> save() const;
  void load(std::vector<Saved> lists);

 private:
  std::size_t lists_max_;
  std::list<std::pair<std::string, std::shared_ptr<SortedList>>> lists_;
};

}  // namespace hearth::home
