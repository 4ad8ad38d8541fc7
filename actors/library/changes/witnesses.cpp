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

}  // namespace

void choose_witness(Ref container, const LibraryItems& items, KnownItems& known) {
  const auto& store = items.store();
  auto entry = container.is_entry() ? store.entry(container.slot()) : CatalogueEntry();
  entry.item = items.item(container);
  set_witness(entry, {});
  if (!items.view().scope().is_all()) {
    // All accounts share this entry, but a guest may see an album of another year under its id.
    entry.item.details.year = 0;
  }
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
  const auto& store = items.store();
  const auto& described = known.store();
  const auto& before = described.at(described.find(id));
  const auto witness = described.find(witness_of(before).file);
  const auto album = items.groups().find(id);
  if (witness == no_slot || album == no_slot || items.groups().at(album).id != id ||
      items.groups().at(album).year == before.year) {
    return {};
  }
  const Ref ref(Ref::Table::groups, album);
  // The album still has the song that it is tracked by, so only its year was corrected.
  if (holder_of_witness(before, items) == id) {
    choose_witness(ref, items, known);
    return {};
  }
  const auto& song = described.at(witness);
  const auto is_of_former = [&](Slot file) {
    const auto& other = store.at(file);
    return album_folder(store, other) == album_folder(described, song) ||
           (store.find(song.id) == no_slot && caseless(other.title()) == caseless(song.title()));
  };
  const auto is_on_its_disc = [&](Slot file) {
    return disc_of(store, store.at(file)) == disc_of(described, song);
  };
  // A different year suggests another album, except in a compilation or between discs of a set.
  const auto& now = items.groups().at(album);
  const auto& files = items.groups().files(album);
  if (before.year == 0 || now.year == 0 || now.is_compilation || now.title.empty() ||
      std::ranges::any_of(files, is_of_former) || std::ranges::none_of(files, is_on_its_disc)) {
    return {};
  }
  auto former = described.entry(described.find(id));
  while (described.find(former.item.id) != no_slot) {
    former.item.id = overwritten_id(former.item);
  }
  known.put(former);
  choose_witness(ref, items, known);
  return former.item.id;
}

bool has_returned(const StoredEntry& described, const LibraryItems& items) {
  const auto ref = items.find(described.id);
  return ref && items.id(*ref) == described.id &&
         (witness_of(described).replacements != 0 ||
          holder_of_witness(described, items) == described.id);
}

}  // namespace hearth::home
