#pragma once
// Which files hold a film, an episode or an audiobook when a caller no longer sees the one that
// their data names. The new files may be cut differently: one into several, or several into one.

#include "actors/library/lists/library_items.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace hearth::home {

/// Heir is a file that holds the former file's content, or a piece of it.
struct Heir {
  ItemId id;
  /// Where the former file begins in this one. It is negative for a later piece.
  std::int64_t start_ms = 0;
  /// Its length, if the former file went on after its end.
  std::optional<std::uint64_t> cut_at_ms = {};
  bool goes_on = false;    ///< It has further episodes or chapters after the former file's end.
  bool is_merged = false;  ///< It also holds other former files.
};

struct Succession {
  std::uint64_t length_ms = 0;   ///< Of the former file.
  std::vector<Heir> heirs = {};  ///< In their order. At least one is a file.
  bool is_book = false;          ///< The heirs are no works of their own, as episodes are.
  /// Describes the heirs that are no files: episodes that have yet to arrive.
  std::vector<CatalogueEntry> awaited = {};
};

/// By the id of the former file.
using Successions = std::map<ItemId, Succession>;

/// Looks in the caller's scope for the heirs of a file outside of it. `known` describes the file
/// if it is gone. Nothing: there are none, or it is neither a film, an episode nor a book.
/// `is_thorough` also reads the path of a missing video anew, which is too slow for an answer.
[[nodiscard]] std::optional<Succession> find_succession(const LibraryItems& items,
                                                        const CatalogueStore* known,
                                                        const ItemId& former, bool is_thorough);
/// A quick test: whether a change of the entry `changed` may have given the video `former` an heir.
[[nodiscard]] bool may_succeed(const StoredEntry& former, const StoredEntry& changed);

/// The entries of a list, with heirs in place of their former files. Neighbours that were merged
/// into one file become one entry.
[[nodiscard]] std::vector<ItemId> with_heirs(const std::vector<ItemId>& entries,
                                             const Successions& successions);

}  // namespace hearth::home
