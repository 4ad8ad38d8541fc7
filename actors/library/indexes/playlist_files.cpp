#include "actors/library/indexes/playlist_files.hpp"

#include "actors/library/indexes/album_lists.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

namespace hearth::home {

namespace {

/// This many equal trailing path components (artist, album, name) make a file a candidate match.
constexpr std::size_t telling_components = 3;
/// If more files than this end alike, as in "CD1/01.mp3", the folder above must match as well.
constexpr std::size_t short_tail_files_max = 16;

using PathParts = std::vector<std::string>;

PathParts path_parts(std::string_view path) {
  PathParts parts;
  while (!path.empty()) {
    const auto part = path.substr(0, path.find('/'));
    path.remove_prefix(std::min(part.size() + 1, path.size()));
    if (part == "..") {
      parts.resize(parts.empty() ? 0 : parts.size() - 1);
    } else if (!part.empty() && part != ".") {
      parts.emplace_back(part);
    }
  }
  return parts;
}

std::string folded_part(std::string_view part) {
  return caseless(display_name(part));
}

PathParts folded_parts(std::string_view path) {
  auto parts = path_parts(path);
  std::ranges::transform(parts, parts.begin(), folded_part);
  return parts;
}

std::string absolute_directory(const CatalogueStore& store, Slot slot) {
  return store.text(store.at(slot).folder) + '/' + store.text(store.at(slot).directory) + '/';
}

std::string absolute_location(const CatalogueStore& store, Slot playlist,
                              const std::string& location) {
  std::string path;
  for (const auto& part : path_parts(
           location.starts_with('/') ? location : absolute_directory(store, playlist) + location)) {
    path.append("/").append(part);
  }
  return path;
}

Slot find_exactly(const CatalogueStore& store, std::string_view path) {
  for (auto slash = path.find('/', 1); slash != std::string_view::npos;
       slash = path.find('/', slash + 1)) {
    if (const auto slot = store.find(path.substr(0, slash), path.substr(slash + 1));
        slot != no_slot) {
      return slot;
    }
  }
  return no_slot;
}

bool is_playable(const CatalogueStore& store, const LibraryScope& scope, Slot slot) {
  return slot != no_slot && store.at(slot).is_media() && store.is_in(scope, slot);
}

std::size_t tail_hash(const std::string& directory, const std::string& name) {
  return std::hash<std::string>{}(directory + '/' + name);
}

/// Scores `file` as a match for the playlist entry `wanted` by their equal trailing path
/// components. One or two score zero, unless they are the file's whole path relative to its media
/// folder, or to `playlist` (the playlist's directory) or a directory above that.
std::size_t tail_score(const CatalogueStore& store, Slot file, const PathParts& wanted,
                       const PathParts& playlist) {
  auto own = folded_parts(absolute_directory(store, file).append(store.at(file).name()));
  const auto equal = static_cast<std::size_t>(
      std::mismatch(own.rbegin(), own.rend(), wanted.rbegin(), wanted.rend()).first - own.rbegin());
  own.resize(own.size() - equal);
  const bool is_anchored =
      equal >= path_parts(store.path(file)).size() ||
      std::mismatch(own.begin(), own.end(), playlist.begin(), playlist.end()).first == own.end();
  return is_anchored || equal >= telling_components ? equal : 0;
}

}  // namespace

void PlaylistFiles::touch(const CatalogueStore& store, const LibraryScope& scope, Slot slot) {
  if (!album_lists_.empty() && store.is_used(slot)) {
    const auto& parent = store.at(slot).parent;
    album_lists_.erase(parent);
    if (const auto folder = store.find(parent); folder != no_slot) {
      album_lists_.erase(store.at(folder).parent);
    }
  }
  if (has_index_) {
    index(store, scope, slot);
  }
}

void PlaylistFiles::index(const CatalogueStore& store, const LibraryScope& scope, Slot slot) {
  if (is_indexed_.get(slot)) {
    by_tail_.erase(slot);
    is_indexed_[slot] = false;
  }
  if (is_playable(store, scope, slot)) {
    const auto& entry = store.at(slot);
    const auto& above =
        store.text(entry.directory == TextId::empty ? entry.folder : entry.directory);
    by_tail_.insert(tail_hash(folded_part(split_path(above).second), folded_part(entry.name())),
                    slot);
    is_indexed_[slot] = true;
  }
}

bool PlaylistFiles::is_album_list(const CatalogueStore& store, Slot playlist) {
  auto& known = album_lists_[store.at(playlist).parent];
  if (!known.contains(playlist) && lists_one_album(store, playlist)) {
    known.insert(playlist);
  }
  return known.contains(playlist);
}

Slot PlaylistFiles::locate_exactly(const CatalogueStore& store, Slot playlist,
                                   const std::string& location) {
  const auto file = find_exactly(store, absolute_location(store, playlist, location));
  return file != no_slot && store.at(file).is_media() ? file : no_slot;
}

Slot PlaylistFiles::locate(const CatalogueStore& store, const LibraryScope& scope, Slot playlist,
                           const std::string& location) {
  const auto path = absolute_location(store, playlist, location);
  if (const auto file = find_exactly(store, path); is_playable(store, scope, file)) {
    return file;
  }
  for (Slot slot = 0; !has_index_ && slot < store.slot_count(); ++slot) {
    index(store, scope, slot);
  }
  has_index_ = true;
  return find_similar(store, playlist, path);
}

Slot PlaylistFiles::find_similar(const CatalogueStore& store, Slot playlist,
                                 std::string_view path) const {
  const auto wanted = folded_parts(path);
  if (wanted.empty()) {
    return no_slot;
  }
  const auto own = folded_parts(absolute_directory(store, playlist));
  // Chooses the folder names to look the file up under: the one in `path`, and if `path` is outside
  // the playlist's media folder, those on the playlist's path, as both may have been copied.
  std::set<std::string> directories;
  if (!path.starts_with(store.text(store.at(playlist).folder) + '/')) {
    directories.insert(own.begin(), own.end());
  }
  if (wanted.size() > 1) {
    directories.insert(wanted[wanted.size() - 2]);
  }
  auto best = no_slot;
  std::size_t best_score = 0;
  for (const auto& directory : directories) {
    auto files = by_tail_.find_all(tail_hash(directory, wanted.back()), [](Slot) { return true; });
    if (files.size() > short_tail_files_max && wanted.size() >= telling_components) {
      std::erase_if(files, [&](Slot file) {
        const auto above = split_path(store.text(store.at(file).directory)).first;
        return folded_part(split_path(above).second) != wanted[wanted.size() - telling_components];
      });
    }
    for (const auto file : files) {
      if (const auto score = tail_score(store, file, wanted, own); score >= best_score) {
        best = score > best_score ? file : no_slot;
        best_score = score;
      }
    }
  }
  return best;
}

}  // namespace hearth::home
