#include "actors/library/lists/followed_files.hpp"

#include "actors/library/entries/item_id.hpp"
#include "actors/library/lists/playlist_lists.hpp"
#include "actors/library/marks/entry_origins.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/works/recording.hpp"

#include <map>
#include <set>
#include <utility>

namespace hearth::home {

namespace {

const std::vector<std::string>& locations_in(const StoredEntry& playlist) {
  static const std::vector<std::string> none;
  return playlist.lists ? playlist.lists->playlist : none;
}

/// Returns the items that the M3U or PLS file's paths last resolved to, or null if none are stored.
const Playlist* stored_for(const LibraryView& view, const StoredEntry& playlist) {
  const auto& all = view.followed_files().playlists();
  const auto found = all.find(playlist.id);
  return found == all.end() ? nullptr : &found->second;
}

bool describes_version(const Playlist* stored, const StoredEntry& playlist) {
  return stored != nullptr && stored->name == to_text(playlist.version) &&
         stored->items.size() == locations_in(playlist).size() &&
         stored->locations.size() == stored->items.size();
}

/// Resolves the paths of a new or edited playlist file. A path that names no file keeps the item
/// that it had in `before`. If it had none, a hash of the path serves as its id.
Playlist read_anew(const CatalogueStore& store, Slot slot, const Playlist* before) {
  const auto& file = store.at(slot);
  std::map<ItemId, std::pair<ItemId, EntryOrigin>> meant;
  for (std::size_t i = 0; before != nullptr && i < before->locations.size(); ++i) {
    meant.emplace(before->locations[i], std::pair(before->items.at(i), origin_at(*before, i)));
  }
  Playlist playlist{file.id, to_text(file.version)};
  for (const auto& location : locations_in(file)) {
    const auto hash = item_id_of(to_text(file.id), location);
    const auto exact = PlaylistFiles::locate_exactly(store, slot, location);
    playlist.locations.push_back(hash);
    const auto& [item, origin] = meant.try_emplace(hash, hash, EntryOrigin{}).first->second;
    set_origin(playlist, playlist.items.size(), exact != no_slot ? EntryOrigin{} : origin);
    playlist.items.push_back(exact != no_slot ? store.at(exact).id : item);
  }
  return playlist;
}

/// Makes a placeholder for a path with no file. It omits the folders, which may be confidential.
CatalogueEntry entry_of_location(const ItemId& id, std::string_view location) {
  CatalogueEntry entry;
  entry.path = split_path(location).second;
  entry.path.resize(entry.path.size() <= limits::title_bytes_max ? entry.path.size() : 0);
  entry.item.id = id;
  entry.item.kind = ItemKind::audio;
  entry.item.title = name_stem(entry.path);
  return entry;
}

FollowedFile follow_file(const LibraryItems& items, Slot slot, const Playlist* stored) {
  const auto& store = items.store();
  const auto& locations = locations_in(store.at(slot));
  FollowedFile followed{describes_version(stored, store.at(slot)) ? *stored
                                                                  : read_anew(store, slot, stored)};
  for (std::size_t i = 0; i < locations.size(); ++i) {
    auto& id = followed.playlist.items[i];
    const auto origin = origin_at(followed.playlist, i);
    // If the entry's item is gone or only a guessed substitute, a file at its exact path wins.
    if (const auto exact = origin.guessed_at == 0 && store.find(id) != no_slot
                               ? no_slot
                               : PlaylistFiles::locate_exactly(store, slot, locations[i]);
        exact != no_slot) {
      id = store.at(exact).id;
      set_origin(followed.playlist, i, {});
    }
    if (store.find(id) != no_slot) {
      continue;
    }
    const auto file =
        items.index().playlist_files().locate(store, items.view().scope(), slot, locations[i]);
    if (file != no_slot) {
      // Unless `file` is a better copy of the deleted item, flag it as a guess for share links.
      if (const auto former = items.find_missing(id);
          former && !is_upgrade(items.view().known()->entry(former->slot()), store.entry(file))) {
        set_origin(followed.playlist, i,
                   {origin.former, items.view().followed_files().revision() + 1});
      }
      id = store.at(file).id;
    } else if (!items.find_missing(id)) {
      id = followed.playlist.locations[i];
      followed.unknown.push_back(entry_of_location(id, locations[i]));
    }
  }
  return followed;
}

}  // namespace

std::vector<FollowedFile> changed_playlist_files(const LibraryItems& items) {
  const auto& store = items.store();
  const auto& all = items.view().followed_files().playlists();
  std::vector<Slot> files;
  std::set<ItemId> ids;
  for (const auto ref : listed_playlist_files(items)) {
    if (const auto& file = store.at(ref.slot());
        !is_smart_file(store, file) && !locations_in(file).empty()) {
      files.push_back(ref.slot());
      ids.insert(file.id);
    }
  }
  std::vector<FollowedFile> changed;
  std::size_t count = 0;
  std::size_t entries = 0;
  for (const auto& [id, stored] : all) {
    if (ids.contains(id)) {
      ++count;
      entries += stored.items.size();
    } else {
      changed.push_back({Playlist{id}});
    }
  }
  for (const auto slot : files) {
    const auto* stored = stored_for(items.view(), store.at(slot));
    const auto size = locations_in(store.at(slot)).size();
    // Playlist files beyond an account's limits are not stored, and are resolved by path alone.
    if (stored == nullptr && (count == playlists_max || entries + size > personal_items_max)) {
      continue;
    }
    count += stored == nullptr ? 1 : 0;
    entries += stored == nullptr ? size : 0;
    auto followed = follow_file(items, slot, stored);
    if (stored == nullptr || followed.playlist != *stored || !followed.unknown.empty()) {
      changed.push_back(std::move(followed));
    }
  }
  return changed;
}

Refs entries_of_file(const LibraryItems& items, Slot playlist, bool with_missing) {
  const auto& store = items.store();
  const auto& scope = items.view().scope();
  const auto& locations = locations_in(store.at(playlist));
  const auto* stored = stored_for(items.view(), store.at(playlist));
  const bool is_followed = describes_version(stored, store.at(playlist));
  Refs entries;
  for (std::size_t i = 0; i < locations.size(); ++i) {
    if (is_followed && origin_at(*stored, i).guessed_at > items.view().approved().files) {
      continue;
    }
    auto file = is_followed ? store.find(stored->items[i]) : no_slot;
    if (file != no_slot && !items.index().has({Ref::Table::entries, file})) {
      file = no_slot;
    }
    // Looks the path up if the playlist file has no current stored copy, or if the caller sees only
    // some folders, one of which may have a copy of the entry's file.
    if (file == no_slot && (!is_followed || !scope.is_all())) {
      file = items.index().playlist_files().locate(store, scope, playlist, locations[i]);
    }
    if (file != no_slot) {
      entries.emplace_back(Ref::Table::entries, file);
    } else if (const auto versions =
                   is_followed && !scope.is_all() ? items.files_among({stored->items[i]}) : Refs();
               !versions.empty()) {
      entries.insert(entries.end(), versions.begin(), versions.end());
    } else if (with_missing && is_followed &&
               (scope.is_all() || stored->items[i] != stored->locations[i])) {
      if (const auto missing = items.find_missing(stored->items[i])) {
        entries.push_back(*missing);
      }
    }
  }
  return entries;
}

}  // namespace hearth::home
