#pragma once
// The plain and smart playlists that a caller sees: their own, the family's and playlist files.

#include "actors/library/entries/work_budget.hpp"
#include "actors/library/lists/library_lists.hpp"

#include <optional>
#include <string>

namespace hearth::home {

/// Finds a playlist that is not a file. The caller's own come first in `Ref::Table::playlists`.
[[nodiscard]] std::optional<Ref> find_playlist(const LibraryItems& items, const ItemId& id);
/// The playlist files of the scope, except those that merely list one album, as CD rippers write.
[[nodiscard]] Refs listed_playlist_files(const LibraryItems& items);
[[nodiscard]] bool is_smart_file(const CatalogueStore& store, const StoredEntry& playlist);

[[nodiscard]] ListSource playlists_source(const LibraryItems& items, Missing missing);
[[nodiscard]] ListSource playlist_source(const LibraryItems& items, Ref playlist, Missing missing);
/// Returns a suffix for a cached list's name, which changes with the list's inputs other than the
/// catalogue and the caller's own data. It is empty for a container unrelated to playlists.
[[nodiscard]] std::string playlist_stamp(const LibraryItems& items, Ref container, Missing missing);

/// `files` must list only files that exist. The result is kept for as long as that list is.
[[nodiscard]] ListTotals totals_of(const LibraryItems& items, const OpenList& files);
/// Returns a playlist's rules, author, change time and so on. `files` are its existing entries.
[[nodiscard]] PlaylistFacts playlist_facts(const LibraryItems& items, Ref playlist,
                                           const OpenList& files);
/// Adds each visible smart playlist with faulty rules to `scan.problems`, unless a scan is running.
void add_rule_problems(const LibraryItems& items, ScanShown& scan);
/// Counts single-album playlist files and missing entries in `scan.skipped`, unless a scan runs.
void count_playlist_files(const LibraryItems& items, ScanShown& scan);

/// Evaluates, within `budget`, the smart playlists that an answer about `container` needs. Returns
/// whether they are all ready.
[[nodiscard]] bool prepare_smart_playlists(const LibraryItems& items, const ItemId& container,
                                           WorkBudget& budget);

}  // namespace hearth::home
