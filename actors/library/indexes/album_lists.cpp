#include "actors/library/indexes/album_lists.hpp"

#include "actors/library/entries/scan_scope.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace hearth::home {

namespace {

/// Identifies a track in a CD ripper's playlist: the number of its disc folder (or zero) and its
/// file name without the extension, because rippers list the WAV files that they compress later.
using RippedName = std::pair<std::uint32_t, std::string>;

struct RippedLocations {
  std::string_view directory;  ///< The album's directory, above any disc folders.
  std::vector<RippedName> names;
};

/// Reduces a playlist's paths to disc numbers and file stems. Returns nothing unless they all lie
/// in one folder or in its disc folders, such as "CD1".
std::optional<RippedLocations> in_one_folder(const std::vector<std::string>& locations) {
  RippedLocations ripped;
  for (const auto& location : locations) {
    const auto [directory, name] = split_path(location);
    const auto disc = split_disc(split_path(directory).second).disc;
    const auto above = disc == 0 ? directory : split_path(directory).first;
    if (!ripped.names.empty() && above != ripped.directory) {
      return std::nullopt;
    }
    ripped.directory = above;
    ripped.names.emplace_back(disc, caseless(name_stem(name)));
  }
  return ripped;
}

void add_ripped_tracks(const CatalogueStore& store, const ItemId& folder, std::uint32_t disc,
                       std::map<RippedName, Slot>& tracks) {
  for (const auto slot : store.children(folder)) {
    const auto& entry = store.at(slot);
    if (entry.kind == ItemKind::audio && !entry.is_cue_track()) {
      tracks.emplace(RippedName{disc, caseless(name_stem(entry.name()))}, slot);
    } else if (const auto inner =
                   entry.is_folder() && disc == 0 ? split_disc(entry.name()).disc : 0;
               inner != 0) {
      add_ripped_tracks(store, entry.id, inner, tracks);
    }
  }
}

bool is_named_after(const StoredEntry& playlist, std::string_view name) {
  const auto letters = first_letters(name, SIZE_MAX);
  return !letters.empty() &&
         first_letters(name_stem(playlist.name()), SIZE_MAX).find(letters) != std::string::npos;
}

std::string_view ripped_album(const CatalogueStore& store, Slot track) {
  return album_title(store.text(store.at(track).album));
}

/// Whether a playlist's `names` cover whole discs of the album of `first`, in track or name order.
bool covers_discs(const CatalogueStore& store, const std::vector<RippedName>& names,
                  const std::map<RippedName, Slot>& tracks, Slot first) {
  const auto is_of_album = [&](Slot track) {
    return ripped_album(store, track) == ripped_album(store, first) &&
           store.at(track).is_disc_image() == store.at(first).is_disc_image();
  };
  std::vector<std::pair<std::uint32_t, std::uint32_t>> numbers;
  std::set<std::uint32_t> discs;
  std::set<Slot> listed;
  for (const auto& name : names) {
    if (const auto found = tracks.find(name); found != tracks.end()) {
      const auto& track = store.at(found->second);
      if (!is_of_album(found->second) || !listed.insert(found->second).second) {
        return false;
      }
      numbers.emplace_back(disc_of(store, track), track.track);
      discs.insert(numbers.back().first);
    }
  }
  const auto whole = static_cast<std::size_t>(std::ranges::count_if(tracks, [&](const auto& each) {
    return is_of_album(each.second) &&
           (discs.empty() || discs.contains(disc_of(store, store.at(each.second))));
  }));
  const bool is_numbered = store.at(first).track != 0;
  return (listed.size() == whole || names.size() == whole) &&
         (is_numbered ? std::ranges::is_sorted(numbers) : std::ranges::is_sorted(names));
}

}  // namespace

bool lists_one_album(const CatalogueStore& store, Slot playlist) {
  const auto& entry = store.at(playlist);
  const auto ripped = entry.lists && store.text(entry.extension) != "nsp"
                          ? in_one_folder(entry.lists->playlist)
                          : std::nullopt;
  if (!ripped || ripped->names.empty()) {
    return false;
  }
  // Some rippers put the playlist file beside the album's folder. `below` is that folder, if any.
  const auto& directory = store.text(entry.directory);
  const auto below = ripped->directory.empty()
                         ? no_slot
                         : store.find(store.text(entry.folder),
                                      join_path(directory, std::string(ripped->directory)));
  std::map<RippedName, Slot> tracks;
  add_ripped_tracks(store, below == no_slot ? entry.parent : store.at(below).id, 0, tracks);
  const bool has_folders_name = is_named_after(
      entry, below == no_slot ? split_path(directory).second : store.at(below).name());
  const auto listed = std::ranges::find_if(
      ripped->names, [&tracks](const RippedName& name) { return tracks.contains(name); });
  if (listed == ripped->names.end() && (tracks.empty() || !ripped->directory.empty())) {
    return ripped->directory.empty() && has_folders_name;
  }
  const auto first = listed == ripped->names.end() ? tracks.begin()->second : tracks.at(*listed);
  const auto album = ripped_album(store, first);
  const bool is_albums_folder = below == no_slot && !directory.empty() && !album.empty() &&
                                (ripped->names.size() > 1 || store.at(first).is_disc_image()) &&
                                std::ranges::all_of(tracks, [&](const auto& each) {
                                  return ripped_album(store, each.second) == album;
                                });
  return (is_albums_folder || (album.empty() ? has_folders_name : is_named_after(entry, album))) &&
         covers_discs(store, ripped->names, tracks, first);
}

}  // namespace hearth::home
