// The imports of `PersonalLibrary`. They add only the favourites, ratings, plays and playlist
// entries that an account lacks, and replace only an empty or older queue, so they can be repeated.

#include "actors/library/changes/earlier_imports.hpp"
#include "actors/library/changes/import_index.hpp"
#include "actors/library/changes/late_changes.hpp"
#include "actors/library/changes/personal_library.hpp"
#include "actors/library/changes/playlist_copies.hpp"
#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/item_id.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/works/film_work.hpp"
#include "messages/base/names.hpp"
#include "messages/base/text.hpp"
#include "messages/home/personal_changed.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace hearth::home {

namespace {

/// ImportedPart is one request of an import. `ids` holds the local id of each of its items.
struct ImportedPart {
  const std::vector<ItemId>& ids;
  const LibraryCaller& caller;
  const LibraryItems& items;
  ChangeId change_id;
  const LibraryView& view = items.view();
  std::int64_t now_ms = caller.now.time_since_epoch().count();

  [[nodiscard]] PersonalChanged record_of(PersonalEvent event, std::int64_t at_ms) const {
    return {caller.account, at_ms, std::move(event), change_id};
  }
};

std::optional<PersonalChanged> lacking_marks(const ImportMarks& wanted, std::int64_t at_ms,
                                             const ImportedPart& part) {
  at_ms = at_ms != 0 ? at_ms : part.now_ms;
  MarksImported lacking;
  for (std::size_t i = 0; i < part.ids.size(); ++i) {
    const auto& item = wanted.described[i];
    const auto* playlist = item.collection == Collection::playlist
                               ? playlist_like(item.title, item.added_at_ms, part.view)
                               : nullptr;
    if (const auto id = playlist != nullptr ? playlist->id : part.ids[i]; !id.is_zero()) {
      add_lacking_marks(id, item.context.marks, at_ms, part.items, lacking.marks);
    }
  }
  return lacking.marks.empty() ? std::nullopt
                               : std::optional(part.record_of(std::move(lacking), at_ms));
}

/// A smart or shared playlist counts as the user's own, and not as a copy from another program.
PlaylistOrigin origin_in(const ImportPlaylist& wanted) {
  return wanted.edit.rules || wanted.edit.is_shared ? PlaylistOrigin::own : wanted.origin;
}

PersonalChanged new_playlist(const ImportPlaylist& wanted, ImportedPart part) {
  CreatePlaylist command{wanted.name, part.ids, wanted.edit};
  command.edit.is_shared = command.edit.is_shared && part.caller.family;
  const auto created_at_ms = wanted.created_at_ms != 0 ? wanted.created_at_ms : part.now_ms;
  // Derive the change id from the import, so that `origin_of` can tell later that the playlist is
  // an imported copy. If a renamed earlier copy already has that id, keep the request's own id.
  if (const auto origin = origin_in(wanted); origin != PlaylistOrigin::own) {
    const Playlist copy{.name = trimmed_name(wanted.name), .created_at_ms = created_at_ms};
    const auto id = copy_change_id(part.caller.account, copy, origin);
    if (!part.view.personal().playlists().contains(subject_of({CreatePlaylist{}, id}))) {
      part.change_id = id;
    }
  }
  return part.record_of(std::move(command), created_at_ms);
}

std::optional<PersonalChanged> lacking_entries(const ImportPlaylist& wanted,
                                               const ImportedPart& part) {
  const auto* playlist =
      playlist_like(wanted.name, wanted.created_at_ms, part.view, wanted.edit.rules.has_value());
  if (playlist == nullptr) {
    return new_playlist(wanted, part);
  }
  AppendEntries command{playlist->id, part.ids};
  // Unless this request continues exactly at the playlist's end, skip the items already in it.
  if (playlist->items.size() != wanted.offset) {
    std::set<ItemId> lacking(part.ids.begin(), part.ids.end());
    for (auto id = playlist->items.begin(); id != playlist->items.end() && !lacking.empty(); ++id) {
      lacking.erase(*id);
    }
    std::erase_if(command.items, [&](const ItemId& id) { return !lacking.contains(id); });
  }
  if (command.items.empty() || !playlist->rules.empty()) {
    return std::nullopt;
  }
  if (const auto origin = origin_in(wanted);
      (wanted.offset != 0 || origin == PlaylistOrigin::read_only) &&
      origin_of(part.view, *playlist) == origin) {
    command.origin = origin;  // Flags the append as part of the import, not as the user's edit.
  }
  auto event = part.record_of(std::move(command), part.now_ms);
  event.stamps = {playlist_stamp(playlist->id, part.change_id, part.now_ms)};
  return event;
}

/// If the import adds entries to a playlist that exists, returns the reply item that names it.
std::optional<Item> extended_playlist(const ImportPlaylist& wanted, const ImportedPart& part) {
  const auto event = lacking_entries(wanted, part);
  if (!event || !event->is<AppendEntries>()) {
    return std::nullopt;
  }
  Item answer;
  answer.id = playlist_of(*event);
  answer.title = part.view.personal().playlists().at(answer.id).name;
  answer.collection = Collection::view;  // A gateway of 0.10 counts any other as missing.
  return answer;
}

/// Builds the record for one chunk of an imported queue. Nullopt if the stored queue is to stay.
std::optional<PersonalChanged> lacking_queue(const ImportQueue& wanted, const ImportedPart& part) {
  const auto& queue = part.view.personal().queue();
  const bool begins =
      wanted.offset == 0 && (queue.items.empty() || queue.changed_at_ms < wanted.changed_at_ms);
  const bool continues =
      queue.changed_at_ms == wanted.changed_at_ms && queue.items.size() == wanted.offset;
  if (part.ids.empty() || (!begins && !continues)) {
    return std::nullopt;
  }
  SaveQueue command{begins ? std::vector<ItemId>() : queue.items};
  command.items.insert(command.items.end(), part.ids.begin(), part.ids.end());
  command.index = std::min(wanted.index, static_cast<std::uint32_t>(command.items.size() - 1));
  command.position_ms = wanted.position_ms;
  // Keep the export's time even if zero: an equal time identifies the next chunk of this queue.
  return part.record_of(std::move(command), wanted.changed_at_ms);
}

std::optional<PersonalChanged> import_event(const PersonalChange& wanted,
                                            const ImportedPart& part) {
  if (const auto* marks = wanted.as<ImportMarks>()) {
    return lacking_marks(*marks, wanted.made_at_ms, part);
  }
  if (const auto* playlist = wanted.as<ImportPlaylist>()) {
    return lacking_entries(*playlist, part);
  }
  return lacking_queue(std::get<ImportQueue>(wanted.command), part);
}

/// If a playlist file in the library duplicates the imported playlist, returns the reply item that
/// names the file. Entries are compared only at the last request, recognised by not being full.
std::optional<Item> file_instead(const ImportPlaylist& wanted, const std::vector<ItemId>& ids,
                                 const LibraryItems& items) {
  const auto origin = origin_in(wanted);
  const bool is_last = ids.size() < imported_items_max;
  if (origin == PlaylistOrigin::own || (origin == PlaylistOrigin::elsewhere && !is_last)) {
    return std::nullopt;
  }
  const PlaylistOriginals originals(items);
  Playlist whole{.name = trimmed_name(wanted.name), .comment = wanted.edit.comment.value_or("")};
  auto file = originals.find(whole, origin);
  const bool is_told = !file || wanted.offset == 0;
  if (const auto* begun = playlist_like(wanted.name, wanted.created_at_ms, items.view(), false);
      begun != nullptr && begun->items.size() >= wanted.offset) {
    whole.items.assign(begun->items.begin(), begun->items.begin() + wanted.offset);
  }
  if (!file && is_last && whole.items.size() == wanted.offset) {
    whole.items.insert(whole.items.end(), ids.begin(), ids.end());
    file = originals.find(whole, origin);
  }
  if (!file) {
    return std::nullopt;
  }
  Item answer;
  answer.id = items.id(*file);
  answer.title = is_told ? whole.name : "";
  answer.collection = Collection::playlist_file;
  answer.context.child_count = static_cast<std::uint32_t>(ids.size());
  return answer;
}

/// Whether the item is a file from another program or a script. Only Hearth's exports have ids.
bool is_from_elsewhere(const Item& imported) {
  return imported.id.is_zero() && imported.kind != ItemKind::container;
}

/// Builds the placeholder for another program's item that matched no file. Its id is specific to
/// `account`. An ambiguous item keeps no tag but its title, so that no scan picks a file for it.
CatalogueEntry entry_from_elsewhere(const Item& imported, const AccountId& account,
                                    bool is_ambiguous) {
  CatalogueEntry entry;
  entry.path = imported.context.file_name;
  entry.item = is_ambiguous ? Item() : imported;
  entry.item.kind = imported.kind;
  entry.item.details.film = {};
  entry.item.versions.clear();
  // Drop a short track's duration if it was rounded to seconds, as it is too coarse for matching.
  constexpr std::uint64_t short_track_ms = 10'000;
  if (imported.duration_ms < short_track_ms && imported.duration_ms % 1000 == 0) {
    entry.item.duration_ms = 0;
  }
  entry.item.title = imported.title.empty() ? std::string(name_stem(split_path(entry.path).second))
                                            : imported.title;
  // Hash the year into the id, or a film and its remake without paths would share a placeholder.
  const bool needs_year = imported.details.year != 0 && imported.artist.empty() &&
                          imported.album.empty() && entry.path.empty();
  entry.item.id = item_id_of(to_text(account) + to_text(imported.id),
                             imported.title + '\n' + imported.artist + '\n' + imported.album +
                                 '\n' + entry.path + imported.details.tag(recording_id_tag) +
                                 (needs_year ? std::to_string(imported.details.year) : ""));
  return entry;
}

struct ImportedItems {
  std::vector<ItemId> ids = {};
  CatalogueStore unknown = {};  ///< Placeholders for the items that matched no file.
  /// Relinks from the placeholders of an earlier import to the files that match now.
  std::vector<Relink> found = {};
  ItemsPage unmatched = {};
};

void match_file(const PersonalChange& wanted, std::size_t at, const LibraryItems& items,
                ImportIndex& index, ImportedItems& imported) {
  const auto& item = wanted.described()[at];
  auto match = index.find(item, items);
  for (auto other = item.versions.begin(); other != item.versions.end() && match.file == no_slot;
       ++other) {
    auto version = item;
    version.context.file_name = other->context.file_name;
    version.size = other->size;
    version.duration_ms = other->duration_ms;
    const auto found = index.find(version, items);
    match = found.file != no_slot ? found : match;
  }
  const auto entry = entry_from_elsewhere(item, items.view().account(), match.rivals != 0);
  if (match.file != no_slot) {
    // An import without a path means the whole film. A path or a later part means just that file.
    const bool means_card =
        item.context.file_name.empty() && film_facts(items.store().at(match.file)).part <= 1;
    const auto file = means_card ? items.index().cards().lead_of(match.file) : match.file;
    imported.ids[at] = items.store().at(file).id;
    if (items.find_missing(entry.item.id)) {
      imported.found.push_back({entry.item.id, imported.ids[at]});
    }
    return;
  }
  imported.unmatched.items.push_back(item);
  imported.unmatched.items.back().title = entry.item.title;
  imported.unmatched.items.back().versions.clear();
  imported.unmatched.items.back().context.child_count = match.rivals;
  // An unmatched item gets a placeholder, unless it is ambiguous and only has ratings or plays.
  if (match.rivals == 0 || !wanted.is<ImportMarks>()) {
    imported.ids[at] = imported.unknown.at(imported.unknown.put(entry)).id;
  }
}

/// Finds an imported album by its sample song in `versions[0]`, as names differ between servers and
/// are shared by editions. The titles must still agree, as the song may be on other albums too.
std::optional<Ref> album_of_song(const Item& album, const LibraryItems& items, ImportIndex& index) {
  const auto song = album.versions.empty() ? no_slot : index.find(album.versions[0], items).file;
  const auto group = song == no_slot ? no_slot : items.groups().group_of(song);
  if (group == no_slot || items.groups().at(group).collection != Collection::album) {
    return std::nullopt;
  }
  const auto title = fold_letters(items.groups().at(group).title);
  return !title.empty() && fold_letters(album.title).starts_with(title)
             ? std::optional(Ref(Ref::Table::groups, group))
             : std::nullopt;
}

/// Returns the id of an imported album, artist or genre. Unless a sample song identifies it, the id
/// is derived from its names, so that an imported rating or favourite applies once music arrives.
ItemId group_from_elsewhere(const Item& item, const LibraryItems& items, ImportIndex& index) {
  const auto& artist = item.details.album_artist.empty() ? item.artist : item.details.album_artist;
  const bool is_album = item.collection == Collection::album;
  const auto named = is_album ? group_id(Collection::album, album_title(item.title), artist)
                              : group_id(item.collection, item.title);
  const auto of_song = is_album ? album_of_song(item, items, index) : std::nullopt;
  const auto ref = of_song ? of_song : items.find(named);
  return ref ? items.id(*ref) : named;
}

/// Finds an imported series through its sample episode in `versions[0]`. Returns zero if it fails.
ItemId series_of_episode(const Item& series, const LibraryItems& items, ImportIndex& index) {
  const auto file = index.find(series.versions[0], items).file;
  return file == no_slot || film_facts(items.store().at(file)).role != VideoRole::episode
             ? ItemId{}
             : series_of(items.store(), items.view().scope(), items.store().at(file)).id();
}

/// If the path of the placeholder `missing` names an episode, gives it its numbers and its series,
/// so that a watched episode which was deleted still leads to the next one.
void place_in_series(Slot missing, CatalogueStore& unknown, const LibraryItems& items,
                     RecordingIndex& folders) {
  constexpr std::size_t path_bytes_max = 512;  // No title in such a path is too long to be stored.
  auto entry = unknown.entry(missing);
  const bool is_readable = entry.path.size() <= path_bytes_max && is_utf8(entry.path);
  const auto read = is_readable ? with_complete_keys(entry) : entry;
  if (read.item.details.film.role != VideoRole::episode) {
    return;
  }
  entry.item.details.film = read.item.details.film;
  entry.series = read.series;
  // An NFO file or a lookup may give the series another title than its folder does.
  const auto& store = items.store();
  auto budget = WorkBudget::unlimited();
  static_cast<void>(folders.catch_up(store, budget));
  const auto folder =
      folders.only_folder(split_path(entry.series.path).second, store, items.view().scope());
  const auto other =
      folder == no_slot
          ? no_slot
          : episode_in(store, {store.text(store.at(folder).folder), store.path(folder)});
  if (other != no_slot) {
    const auto series = series_of(store, items.view().scope(), store.at(other));
    entry.series.title = series.title;
    entry.series.year = series.year;
  }
  unknown.put(entry);
}

ImportedItems match_items(const PersonalChange& wanted, const LibraryItems& items,
                          RecordingTracker& tracker, ImportIndex& index) {
  ImportedItems imported{std::vector<ItemId>(wanted.described().size())};
  std::vector<Item> exported;
  std::ranges::remove_copy_if(wanted.described(), std::back_inserter(exported), is_from_elsewhere);
  const auto adopted = tracker.adopt(exported, items, imported.unknown);
  auto next = adopted.begin();
  for (std::size_t at = 0; at < wanted.described().size(); ++at) {
    const auto& item = wanted.described()[at];
    if (is_from_elsewhere(item)) {
      match_file(wanted, at, items, index, imported);
      continue;
    }
    auto& id = imported.ids[at] = *next++;
    if (id.is_zero() && item.collection >= Collection::artist &&
        item.collection <= Collection::genre) {
      id = group_from_elsewhere(item, items, index);
    } else if (item.collection == Collection::series && !item.versions.empty()) {
      id = series_of_episode(item, items, index);
    }
    if (item.collection != Collection::playlist && !items.find(id)) {
      imported.unmatched.items.push_back(item);
      imported.unmatched.items.back().versions.clear();
    }
  }
  for (const auto& id : imported.ids) {
    if (const auto slot = imported.unknown.find(id);
        slot != no_slot && imported.unknown.at(slot).kind == ItemKind::video) {
      place_in_series(slot, imported.unknown, items, tracker.recordings());
    }
  }
  return imported;
}

}  // namespace

bool PersonalLibrary::prepare_import(const PersonalChange& wanted, const CatalogueStore& store,
                                     WorkBudget& budget) {
  if (!import_index_) {
    import_index_ = std::make_shared<ImportIndex>();
  }
  const auto needs_index = [](const Item& item) {
    return is_from_elsewhere(item) || !item.versions.empty();
  };
  return std::ranges::none_of(wanted.described(), needs_index) ||
         import_index_->advance(store, budget);
}

void PersonalLibrary::drop_copies_of_files(const LibraryCaller& caller, const PersonalStep& step) {
  const auto view = view_for(caller, step.catalogue);
  if (view.personal().playlists().empty()) {
    return;
  }
  const auto items = step.index.items(view);
  const PlaylistOriginals originals(items);
  std::vector<ItemId> copies;
  for (const auto& [id, playlist] : view.personal().playlists()) {
    if (!originals.is_empty() && originals.find(playlist, origin_of(view, playlist))) {
      copies.push_back(id);
    }
  }
  for (const auto& id : copies) {
    add_to_log({caller.account, caller.now.time_since_epoch().count(), DeletePlaylist{id},
                ChangeId{id.bytes}},
               items, step);
  }
  write(step);
}

Result<ItemsPage> PersonalLibrary::take_import(const PersonalChange& wanted,
                                               const LibraryCaller& caller,
                                               const PersonalStep& step) {
  if (const auto* nfo = wanted.as<ImportNfoMarks>()) {
    return import_nfo_marks(*nfo, wanted.id, caller, step);
  }
  auto budget = WorkBudget::unlimited();
  static_cast<void>(prepare_import(wanted, step.catalogue.store(), budget));
  const auto view = view_for(caller, step.catalogue);
  const auto items = step.index.items(view);
  auto imported = match_items(wanted, items, tracker_, *import_index_);
  const auto* playlist = wanted.as<ImportPlaylist>();
  const auto file =
      playlist != nullptr ? file_instead(*playlist, imported.ids, items) : std::nullopt;
  if (file) {
    imported.unmatched.items = {*file};
  } else if (playlist != nullptr && playlist->is_preview) {
    if (const auto extended = extended_playlist(*playlist, {imported.ids, caller, items, {}})) {
      imported.unmatched.items.push_back(*extended);
    }
  }
  const bool completes_copy = file && !file->title.empty() && playlist->offset != 0;
  if (wanted.is_preview() || view.personal().has_applied(wanted.id) || (file && !completes_copy)) {
    return std::move(imported.unmatched);
  }
  if (!imported.found.empty()) {
    for (const auto& each : imported.found) {
      tracker_.track(each.to, items);
    }
    relinker_.relink(caller.account, {imported.found}, relinking(step));
    write(step);
  }
  const auto relinked = view_for(caller, step.catalogue);
  auto event = import_event(wanted, {imported.ids, caller, step.index.items(relinked), wanted.id});
  if (event) {
    event->stamps.push_back(applied_stamp(wanted.id, caller.now.time_since_epoch().count()));
  }
  HEARTH_TRY(event ? record(*event, items, step, imported.unknown) : Result<void>());
  if (file) {
    drop_copies_of_files(caller, step);
  }
  return std::move(imported.unmatched);
}

Result<ItemsPage> PersonalLibrary::import_nfo_marks(const ImportNfoMarks& wanted,
                                                    const ChangeId& id, const LibraryCaller& caller,
                                                    const PersonalStep& step) {
  const auto view = view_for(caller, step.catalogue);
  const auto items = step.index.items(view);
  const auto& store = items.store();
  const auto now_ms = caller.now.time_since_epoch().count();
  std::vector<MarksImported> events(1);
  ItemsPage page;
  for (Slot slot = 0; slot < store.slot_count(); ++slot) {
    if (store.at(slot).kind != ItemKind::video || !items.index().has({Ref::Table::entries, slot})) {
      continue;
    }
    const auto& stated = film_facts(store.at(slot)).viewing;
    if (stated.play_count == 0 && stated.position_ms == 0 && stated.rating == 0 &&
        !stated.is_favourite) {
      continue;
    }
    ++page.total;
    if (events.back().marks.size() == imported_items_max) {
      events.emplace_back();
    }
    // A time in the future would outrank every position that is saved until then.
    const auto played_at_ms = stated.played_at_ms <= now_ms ? stated.played_at_ms : 0;
    add_lacking_marks(store.at(slot).id,
                      {stated.is_favourite ? now_ms : 0, stated.play_count, played_at_ms,
                       stated.position_ms, stated.rating, stated.rating != 0},
                      now_ms, items, events.back().marks);
  }
  if (wanted.is_preview || view.personal().has_applied(id)) {
    return page;
  }
  std::erase_if(events, [](const MarksImported& event) { return event.marks.empty(); });
  for (const auto& event : events) {
    HEARTH_TRY(
        record({caller.account, now_ms, event, id, 0, {applied_stamp(id, now_ms)}}, items, step));
  }
  return page;
}

}  // namespace hearth::home
