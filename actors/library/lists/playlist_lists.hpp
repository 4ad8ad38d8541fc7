#pragma once
// The playlists that a caller has: their own, those that the family shows, and files. Any of them
// may be smart.

#include "actors/library/entries/work_budget.hpp"
#include "actors/library/lists/library_lists.hpp"

#include <optional>
#include <string>

namespace hearth::home {

/// Finds one that is no file. The caller's own come first in the table `playlists`.
[[nodiscard]] std::optional<Ref> find_playlist(const LibraryItems& items, const ItemId& id);
/// The playlist files of the scope, without rippers' album lists.
[[nodiscard]] Refs listed_playlist_files(const LibraryItems& items);
[[nodiscard]] bool is_smart_file(const CatalogueStore& store, const StoredEntry& playlist);

/// The path of a file from its media folder or shared folder on. Rules and imports compare this, so
/// that nobody can find out by trial what lies above their scope.
[[nodiscard]] std::string path_in_scope(const LibraryView& view, Slot file);

[[nodiscard]] ListSource playlists_source(const LibraryItems& items, Missing missing);
[[nodiscard]] ListSource playlist_source(const LibraryItems& items, Ref playlist, Missing missing);
/// A part of a cached list's name. It changes with what the list depends on, beyond the catalogue
/// and the caller's own data. It is empty for a container that has nothing to do with playlists.
[[nodiscard]] std::string playlist_stamp(const LibraryItems& items, Ref container, Missing missing);

/// `members` are its entries without the missing ones.
[[nodiscard]] PlaylistFacts playlist_facts(const LibraryItems& items, Ref playlist,
                                           const Refs& members);
/// Adds the caller's smart playlists whose rules do not work to the problems of a scan.
void add_rule_problems(const LibraryItems& items, ScanShown& scan);
/// Adds the album lists and the missing entries of playlist files to what a scan has skipped.
void count_playlist_files(const LibraryItems& items, ScanShown& scan);

/// Does a step towards the smart playlists that an answer about `container` needs, and returns
/// whether nothing is left.
[[nodiscard]] bool prepare_smart_playlists(const LibraryItems& items, const ItemId& container,
                                           WorkBudget& budget);

}  // namespace hearth::home
