#include "actors/library/lists/item_context.hpp"

#include "actors/library/catalogue/missing_places.hpp"
#include "actors/library/entries/item_id.hpp"
#include "actors/library/entries/item_trace.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/lists/library_lists.hpp"
#include "actors/library/lists/marked_lists.hpp"
#include "actors/library/lists/music_filter.hpp"
#include "actors/library/lists/playlist_lists.hpp"
#include "actors/library/lists/whole_film.hpp"
#include "actors/library/marks/cleared_plays.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "messages/base/limits.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <cstdint>
#include <tuple>
#include <utility>
#include <vector>

namespace hearth::home {

namespace {

/// Describes the play queue. If the caller cannot see the playing entry, the next visible one (or
/// else the last) takes its place, from its start.
void describe_queue(const LibraryItems& items, ItemContext& context) {
  const auto& queue = items.view().personal().queue();
  context.marks.played_at_ms = queue.changed_at_ms;
  context.playlist.author = queue.changed_by;
  if (context.child_count == 0) {
    return;
  }
  const std::vector<ItemId> played(queue.items.begin(), queue.items.begin() + queue.index);
  context.queue_index = std::min(static_cast<std::uint32_t>(items.files_among(played).size()),
                                 context.child_count - 1);
  context.marks.position_ms = items.find(queue.items[queue.index]) ? queue.position_ms : 0;
}

/// Returns a version of the artist list that changes with the library and the caller's favourites
/// and ratings of artists. Playing does not change it, so a gateway can keep its cached list.
ItemVersion version_of_artists(const LibraryItems& items, const Refs& artists) {
  std::uint64_t taste = 0;
  for (const auto artist : artists) {
    if (const auto marks = items.marks(artist); marks.favourite_at_ms != 0 || marks.rating != 0) {
      taste += stable_hash(stable_hash(id_hash(items.id(artist).view()), marks.favourite_at_ms),
                           marks.rating);
    }
  }
  return item_version_of(view_id(View::artists), items.index().revision(), 0, taste);
}

/// Returns a hash that changes with an item's cover picture, or zero if `picture` names no file.
std::uint16_t picture_stamp_of(const LibraryView& view, const ItemId& picture) {
  const auto& store = view.store();
  const auto file = picture.is_zero() ? no_slot : store.find(picture);
  if (file == no_slot) {
    return 0;
  }
  const auto& entry = store.at(file);
  const auto cover = view.shows_cover(entry) ? cover_file(store, entry) : no_slot;
  const auto& version = store.at(cover == no_slot ? file : cover).version;
  return static_cast<std::uint16_t>(id_hash(version.view()));
}

}  // namespace

Item ItemDescriber::describe(Ref ref) {
  auto item = items_.item(ref);
  item.context.marks = items_.marks(ref);
  item.context.marks.played_at_ms =
      shown_play_time(items_.view().personal(), item.context.marks.played_at_ms);
  if (!item.context.marks.is_rated && !with_paths_) {
    item.context.marks.rating = item.details.rating;
  }
  const auto& languages = items_.view().personal().languages();
  if (item.kind == ItemKind::video || item.id == view_id(View::films)) {
    item.context.languages = {languages.sound, languages.subtitles};
  }
  if (ref.is_missing()) {
    item.context.file_name = name_of(*items_.view().known(), ref.slot());
    return item;
  }
  if (items_.is_media(ref)) {
    describe_file(ref.slot(), item);
  } else if (items_.is_folder(ref)) {
    auto& folders = items_.index().folders();
    const auto& scope = items_.view().scope();
    item.context.is_media_folder =
        item.parent.is_zero() && (!scope.is_all() || items_.store().at(ref.slot()).name().empty());
    item.context.child_count = folders.child_count(items_.store(), scope, item.id);
    item.context.picture = id_or_zero(folders.picture(items_.store(), scope, item.id));
  } else if (ref.is_group()) {
    describe_group(ref.slot(), item);
  } else {
    describe_list(ref, item);
  }
  const std::pair stated(item.taken_at_s, item.details.utc_offset_min);
  films_.describe(ref, item);
  if (with_paths_) {  // An import knows a photo by the time that its file states.
    std::tie(item.taken_at_s, item.details.utc_offset_min) = stated;
  }
  if (item.kind == ItemKind::video) {
    const auto own =
        std::ranges::find(languages.chosen, series_or_card_of(item), &ChosenTracks::work);
    if (own != languages.chosen.end()) {
      item.context.languages.chosen = {*own};
    }
  }
  item.context.picture_stamp = picture_stamp_of(items_.view(), item.context.picture);
  auto& film = item.context.film;
  film.poster_stamp = picture_stamp_of(items_.view(), film.poster);
  film.backdrop_stamp = picture_stamp_of(items_.view(), film.backdrop);
  if (ref.is_entry() && !items_.is_folder(ref)) {
    item.context.file_name = name_of(items_.store(), ref.slot());
  }
  return item;
}

/// Returns the file's name, or its path if `with_paths_`. Only the owner gets absolute paths, and a
/// caller who sees only some folders gets a path that starts at such a folder.
std::string ItemDescriber::name_of(const CatalogueStore& store, Slot file) const {
  if (!with_paths_) {
    return display_name(store.at(file).name());
  }
  const auto& folder = store.text(store.at(file).folder);
  auto path = store.path(file);
  if (items_.view().account().is_zero() && items_.view().scope().is_all() && !folder.empty()) {
    path = join_path(folder, path);
  }
  for (const auto& place : items_.view().scope().places()) {
    if (LibraryScope({place}).contains(folder, path)) {
      path.erase(0, place.path.rfind('/') + 1);
      break;
    }
  }
  return shown_path(path.substr(0, limits::path_bytes_max));
}

void ItemDescriber::describe_file(Slot slot, Item& item) {
  if (items_.view().shows_picture(items_.store().at(slot))) {
    item.context.picture = item.id;
  }
  if (item.kind == ItemKind::audio) {
    music_.describe_track(slot, with_paths_, item);
  }
  item.details.film.keys = {};
  if (!with_paths_) {  // An export lists a film's files apart, so an import can match each.
    describe_whole_film(items_, slot, item);
  }
}

void ItemDescriber::describe_group(Slot slot, Item& item) {
  const auto& group = items_.groups().at(slot);
  item.context.child_count =
      static_cast<std::uint32_t>(items_.groups().files(slot).size() + group.albums.size());
  item.context.picture = id_or_zero(group.picture);
  if (group.collection == Collection::album) {
    music_.describe_album(slot, item);
    if (!with_paths_) {  // Not in an export, which has each play only once, on its track.
      add_plays_of_tracks(items_, slot, item.context.marks);
    }
  } else if (group.collection == Collection::artist) {
    music_.describe_artist(slot, item);
  } else if (group.collection == Collection::genre) {
    std::size_t tracks = 0;
    for (const auto& [album, link] : group.albums) {
      tracks += link.tracks;
    }
    item.details.tags["tracktotal"] = std::to_string(tracks);
  }
  item.context.is_unavailable = items_.store().has_unavailable() && is_unavailable(slot);
}

void ItemDescriber::describe_list(Ref ref, Item& item) const {
  const auto list = open_list(items_, {ref});
  const auto& members = list.members();
  item.context.child_count = static_cast<std::uint32_t>(members.size());
  if (item.id == view_id(View::artists)) {
    item.version = version_of_artists(items_, members);
  }
  if (!list.is_sequence) {
    return;
  }
  const auto totals = totals_of(items_, list);
  item.duration_ms = totals.duration_ms;
  item.context.picture = totals.picture;
  if (item.id == view_id(View::queue)) {
    describe_queue(items_, item.context);
  } else if (ref.table() != Ref::Table::views) {
    item.context.playlist = playlist_facts(items_, ref, list);
  }
  if (is_photo_album(items_, ref)) {
    item.details.tags["media"] = "photos";
  }
}

bool ItemDescriber::is_unavailable(Slot group) const {
  const auto& store = items_.store();
  return std::ranges::all_of(items_.groups().files(group),
                             [&](Slot file) { return store.is_unavailable(file); }) &&
         std::ranges::all_of(items_.groups().at(group).albums,
                             [this](const auto& album) { return is_unavailable(album.first); });
}

ItemId ItemDescriber::id_or_zero(Slot file) const {
  return file == no_slot ? ItemId{} : items_.store().at(file).id;
}

}  // namespace hearth::home
