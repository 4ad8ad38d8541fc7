#include "actors/library/changes/witnesses.hpp"

#include "actors/library/entries/tag_values.hpp"
#include "actors/library/lists/container_files.hpp"
#include "actors/library/lists/series_progress.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace hearth::home {

namespace {

/// Returns the ids of the containers of type `collection` that hold `file`, in a stable order.
std::vector<ItemId> holders_of(Slot file, Collection collection, const LibraryItems& items) {
  const auto& store = items.store();
  const auto& entry = store.at(file);
  std::vector<ItemId> holders;
  const auto add = [&](const std::vector<std::string_view>& names) {
    for (const auto name : names) {
      holders.push_back(group_id(collection, name));
    }
  };
  if (collection == Collection::artist) {
    add(artists_in(store.text(entry.artist)));
    add(artists_in(store.text(entry.album_artist)));
    for (const auto& credit : items.groups().credits(store, file)) {
      holders.push_back(items.groups().artist_id(credit));
    }
  } else if (collection == Collection::genre) {
    add(genres_in(store.text(entry.genre)));
  } else if (collection == Collection::folder) {
    for (auto at = store.find(entry.parent); at != no_slot; at = store.find(store.at(at).parent)) {
      holders.push_back(store.at(at).id);
    }
  } else if (const auto group = items.groups().group_of(items.index().cards().lead_of(file));
             group != no_slot) {
    const auto& groups = items.groups();
    const bool is_series =
        collection == Collection::series && groups.at(group).collection == Collection::season;
    holders.push_back(groups.at(is_series ? series_holding(groups, group) : group).id);
  }
  return holders;
}

struct Witness {
  ItemId file = {};
  /// Which of the file's artists, genres or folders is meant, to find it again if its id changes.
  std::uint32_t position = 0;
  std::uint32_t replacements = 0;  ///< How often another file took over. Renames do not count.
};

// Unpacks an album's or other container's representative file from fields of its saved metadata.

Witness witness_of(const StoredEntry& described) {
  return {described.parent, described.track, described.disc};
}

void set_witness(CatalogueEntry& description, const Witness& witness) {
  description.item.parent = witness.file;
  description.item.track = witness.position;
  description.item.details.disc = witness.replacements;
}

/// Whether an album's representative file was under its id in the whole library too. Releases up to
/// 0.9 showed that only by a year.
bool holds_for_everybody(const StoredEntry& described) {
  return described.year != 0 || described.probe_version != 0;
}

/// Returns the known songs of the album of `witness` that lie or lay in its folder.
std::vector<Slot> songs_beside(const StoredEntry& witness, const CatalogueStore& known) {
  auto songs = known.below(known.text(witness.directory));
  std::erase_if(songs, [&](Slot slot) {
    const auto& song = known.at(slot);
    return song.kind != ItemKind::audio || song.folder != witness.folder ||
           song.directory != witness.directory || song.album != witness.album;
  });
  return songs;
}

/// Whether two songs state different releases or years.
bool are_of_two_releases(const CatalogueStore& known, Slot song, const CatalogueStore& store,
                         Slot other) {
  const auto one_id = known.tag(song, "musicbrainz_albumid");
  const auto other_id = store.tag(other, "musicbrainz_albumid");
  if (!one_id.empty() && !other_id.empty()) {
    return one_id != other_id;
  }
  const auto [earlier, later] = std::minmax(known.at(song).year, store.at(other).year);
  return earlier != 0 && earlier != later;
}

/// Whether one of `files` is of another release than `song`, and has its folder and its number.
bool has_rival_beside(const CatalogueStore& known, Slot song, const CatalogueStore& store,
                      const std::vector<Slot>& files) {
  const auto& own = known.at(song);
  return std::ranges::any_of(files, [&](Slot slot) {
    const auto& file = store.at(slot);
    return own.track != 0 && own.track == file.track && own.id != file.id &&
           disc_of(known, own) == disc_of(store, file) &&
           album_folder(known, own) == album_folder(store, file) &&
           are_of_two_releases(known, song, store, slot);
  });
}

/// Whether one of `files` has the title of `song`, and its length apart from some silence.
bool has_copy_of(const StoredEntry& song, const CatalogueStore& store,
                 const std::vector<Slot>& files) {
  constexpr std::uint64_t silence_ms_max = 5000;
  return std::ranges::any_of(files, [&](Slot slot) {
    const auto [shorter, longer] = std::minmax(song.duration_ms, store.at(slot).duration_ms);
    return longer - shorter <= silence_ms_max &&
           tag_key(store.at(slot).title()) == tag_key(song.title());
  });
}

/// Stores the album `id` under a new id, by which its marks follow `song`, and returns that id.
ItemId set_aside(const ItemId& id, const ItemId& song, KnownItems& known) {
  const auto& described = known.store();
  auto former = described.entry(described.find(id));
  set_witness(former, {song, 0, witness_of(described.at(described.find(id))).replacements});
  while (described.find(former.item.id) != no_slot) {
    former.item.id = overwritten_id(former.item);
  }
  known.put(former);
  return former.item.id;
}

/// If the album that was described as `before` is another one than `album`, which has its id now,
/// returns a song that only the former has. Otherwise returns zero.
ItemId song_of_displaced(const StoredEntry& before, const CatalogueStore& known, Slot album,
                         const LibraryItems& items) {
  const auto& store = items.store();
  const auto& now = items.groups().at(album);
  const auto& files = items.groups().files(album);
  const auto witness_slot = known.find(witness_of(before).file);
  const auto& witness = known.at(witness_slot);
  const auto has_file = [&](const auto& fits) {
    return std::ranges::any_of(files, [&](Slot file) { return fits(store.at(file)); });
  };
  auto songs = songs_beside(witness, known);
  const auto is_foreign = [&](Slot song) {
    return are_of_two_releases(known, witness_slot, known, song);
  };
  const bool shares_folder = std::ranges::any_of(songs, [&](Slot song) {
    return !is_foreign(song) && has_rival_beside(known, song, store, files);
  });
  if (shares_folder) {
    std::erase_if(songs, is_foreign);
  }
  const auto is_of_former = [&](const StoredEntry& file) {
    return (!shares_folder && album_folder(store, file) == album_folder(known, witness)) ||
           std::ranges::count(songs, known.find(file.id)) != 0;
  };
  if (now.title.empty() || has_file(is_of_former)) {
    return {};
  }
  // A different year suggests another album, except in a compilation or between discs of a set. So
  // does a track number that both have.
  const bool has_other_year =
      before.year != 0 && now.year != 0 && before.year != now.year && !now.is_compilation;
  const auto count = songs.size();
  const bool is_rival = std::ranges::any_of(songs, [&](Slot slot) {
    const auto& song = known.at(slot);
    return has_file([&](const StoredEntry& file) {
      return disc_of(store, file) == disc_of(known, song) &&
             (has_other_year ||
              (song.track != 0 && song.track == file.track &&
               tag_key(known.text(song.album)) == tag_key(store.text(file.album))));
    });
  });
  // An album that has most of the deleted songs is a copy or a reissue.
  std::erase_if(songs, [&](Slot slot) {
    return store.find(known.at(slot).id) == no_slot && has_copy_of(known.at(slot), store, files);
  });
  if (!is_rival || 2 * songs.size() < count) {
    return {};
  }
  return store.find(witness.id) != no_slot ? witness.id : known.at(songs.front()).id;
}

}  // namespace

void choose_witness(Ref container, const LibraryItems& items, KnownItems& known) {
  const auto& store = items.store();
  auto entry = container.is_entry() ? store.entry(container.slot()) : CatalogueEntry();
  entry.item = items.item(container);
  set_witness(entry, {});
  const auto files = expand_containers(items, {entry.item.id});
  for (const auto& file : files ? files.value() : std::vector<ItemId>()) {
    const auto holders = holders_of(store.find(file), entry.item.collection, items);
    if (const auto at = std::ranges::find(holders, entry.item.id); at != holders.end()) {
      set_witness(entry, {file, static_cast<std::uint32_t>(at - holders.begin())});
      if (known.store().find(file) == no_slot) {
        known.put(store.entry(store.find(file)));
      }
      break;
    }
  }
  // All accounts share this entry, but a guest may see another album than the owner under its id.
  const auto witness = store.find(entry.item.parent);
  if (entry.item.collection == Collection::album && witness != no_slot &&
      items.groups().id_in_whole(witness) == entry.item.id) {
    entry.probe_version = 1;  // See `holds_for_everybody`.
  } else if (!items.view().scope().is_all()) {
    entry.item.details.year = 0;
  }
  known.put(std::move(entry));
}

void relink_witness(const Relink& relink, KnownItems& known) {
  for (const auto slot : known.store().children(relink.from)) {
    auto entry = known.store().entry(slot);
    auto witness = witness_of(known.store().at(slot));
    witness.file = relink.to;
    witness.replacements += relink.kind == RelinkKind::renamed ? 0 : 1;
    set_witness(entry, witness);
    known.put(std::move(entry));
  }
}

ItemId holder_of_witness(const StoredEntry& described, const LibraryItems& items) {
  const auto witness = witness_of(described);
  const auto file = items.find(witness.file);
  const auto holders = file && file->is_entry()
                           ? holders_of(file->slot(), described.collection, items)
                           : std::vector<ItemId>();
  return witness.position < holders.size() ? holders[witness.position] : ItemId{};
}

ItemId set_aside_displaced_album(const ItemId& id, const LibraryItems& items, KnownItems& known) {
  const auto& described = known.store();
  const auto& before = described.at(described.find(id));
  const auto album = items.groups().find(id);
  if (described.find(witness_of(before).file) == no_slot || album == no_slot ||
      items.groups().at(album).id != id) {
    return {};
  }
  const Ref ref(Ref::Table::groups, album);
  // The album still has the song that it is tracked by, so at most its year was corrected.
  if (holder_of_witness(before, items) == id) {
    if (items.groups().at(album).year != before.year || !holds_for_everybody(before)) {
      choose_witness(ref, items, known);
    }
    return {};
  }
  const auto song =
      holds_for_everybody(before) ? song_of_displaced(before, described, album, items) : ItemId{};
  if (song.is_zero()) {
    return {};
  }
  const auto former = set_aside(id, song, known);
  choose_witness(ref, items, known);
  return former;
}

ItemId set_aside_rescoped_album(const ItemId& id, const LibraryItems& before,
                                const LibraryItems& after, KnownItems& known) {
  const auto& store = after.store();
  const auto former = before.groups().find(id);
  const auto album = after.groups().find(id);
  if (former == no_slot || album == no_slot || after.groups().at(album).title.empty()) {
    return {};
  }
  const auto& songs = before.groups().files(former);
  const auto& files = after.groups().files(album);
  const auto song = std::ranges::min(songs, {}, [&store](Slot slot) { return store.at(slot).id; });
  const auto is_of_former = [&](Slot file) {
    return after.groups().id_in_whole(file) == after.groups().id_in_whole(song) ||
           before.groups().group_of(file) == former;
  };
  // If the former album is hidden now, a copy or a reissue of it takes its place.
  const auto is_replaced = [&](Slot slot) {
    return after.groups().group_of(slot) == no_slot && has_copy_of(store.at(slot), store, files);
  };
  if (std::ranges::any_of(files, is_of_former) ||
      2 * std::ranges::count_if(songs, is_replaced) > std::ssize(songs)) {
    return {};
  }
  if (known.store().find(store.at(song).id) == no_slot) {
    known.put(store.entry(song));
  }
  return set_aside(id, store.at(song).id, known);
}

bool has_returned(const StoredEntry& described, const LibraryItems& items) {
  const auto ref = items.find(described.id);
  return ref && items.id(*ref) == described.id &&
         (witness_of(described).replacements != 0 ||
          holder_of_witness(described, items) == described.id);
}

}  // namespace hearth::home
