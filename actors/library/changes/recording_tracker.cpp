#include "actors/library/changes/recording_tracker.hpp"

#include "actors/library/entries/cue_tracks.hpp"
#include "actors/library/entries/scan_scope.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/lists/container_files.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/works/film_work.hpp"
#include "actors/library/works/recording.hpp"

#include <algorithm>
#include <string>
#include <unordered_set>
#include <utility>

namespace hearth::home {

namespace {

/// The containers of one kind that hold the file, in an order that retagging and moving keep.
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
  } else if (const auto group = items.groups().group_of(file); group != no_slot) {
    holders.push_back(items.groups().at(group).id);
  }
  return holders;
}

/// The id under which lists hold the item. It differs for a group's former id, and for a track of a
/// disc image that is also a file.
ItemId listed_id_of(const ItemId& id, const LibraryItems& items) {
  if (const auto slot = items.store().find(id); slot != no_slot) {
    return items.store().at(items.index().folders().splits().listed_as(slot)).id;
  }
  const auto group = items.groups().find(id);
  return group == no_slot ? id : items.groups().at(group).id;
}

/// Scanners and cameras reuse names. A picture that follows a deleted one is no edit of it.
bool is_next_picture(const Recording& deleted, const Recording& found) {
  return found.kind == ItemKind::image && deleted.fingerprint != 0 &&
         deleted.fingerprint != found.fingerprint && deleted.disk_key != found.disk_key &&
         (!deleted.taken_at_s || deleted.taken_at_s != found.taken_at_s);
}

bool is_described_alike(const CatalogueStore& known, Slot before, const CatalogueStore& store,
                        Slot after) {
  const auto& one = known.at(before);
  const auto& other = store.at(after);
  return one.version == other.version && one.probe_version == other.probe_version &&
         one.fingerprint == other.fingerprint && one.name() == other.name() &&
         known.text(one.directory) == store.text(other.directory) &&
         known.text(one.folder) == store.text(other.folder) &&
         work_of(known, LibraryScope::all(), one) == work_of(store, LibraryScope::all(), other);
}

/// An imported file has no media folder, and an id that only its account can arrive at.
CatalogueEntry entry_of_imported(const Item& imported, const AccountId& account) {
  CatalogueEntry entry;
  entry.item = imported;
  entry.item.details.film = {};  // No export has these, and the budget does not count them.
  entry.path = imported.context.file_name;
  entry.item.id = item_id_of(
      to_text(account) + to_text(imported.id),
      imported.title + '\n' + imported.artist + '\n' + imported.album + '\n' + entry.path);
  return entry;
}

/// An imported item can only be a file with its title or its recording id. Leaving out the others
/// saves folding all their texts at each start and after each scan.
std::vector<Slot> worth_seeking(const std::set<ItemId>& missing, const CatalogueStore& known,
                                const CatalogueStore& store, const std::vector<Slot>& candidates) {
  const auto start_of = [](std::string_view text) { return first_letters(text, 24); };
  std::unordered_set<std::string> starts;
  const auto is_imported = [&](const ItemId& id) {
    return known.at(known.find(id)).folder == TextId::empty;
  };
  if (std::ranges::any_of(missing, is_imported)) {
    for (const auto slot : candidates) {
      if (store.is_used(slot)) {
        starts.insert(start_of(store.at(slot).title()));
        starts.insert(start_of(store.tag(slot, recording_id_tag)));
      }
    }
  }
  std::vector<Slot> slots;
  for (const auto& id : missing) {
    const auto slot = known.find(id);
    const auto recording = known.tag(slot, recording_id_tag);
    if (!is_imported(id) || starts.contains(start_of(known.at(slot).title())) ||
        (!recording.empty() && starts.contains(start_of(recording)))) {
      slots.push_back(slot);
    }
  }
  return slots;
}

}  // namespace

void RecordingTracker::track(const ItemId& id, const LibraryItems& items) {
  const auto ref = known_.store().find(id) == no_slot ? items.find(id) : std::nullopt;
  if (ref && (ref->is_group() || items.is_folder(*ref))) {
    choose_witness(*ref, items);
  } else if (ref && ref->is_entry()) {
    known_.put(items.store().entry(ref->slot()));
  }
}

void RecordingTracker::choose_witness(Ref container, const LibraryItems& items) {
  auto entry = container.is_entry() ? items.store().entry(container.slot()) : CatalogueEntry();
  entry.item = items.item(container);
  entry.item.parent = {};
  const auto files = expand_containers(items, {entry.item.id});
  for (const auto& file : files ? files.value() : std::vector<ItemId>()) {
    const auto holders = holders_of(items.store().find(file), entry.item.collection, items);
    if (const auto at = std::ranges::find(holders, entry.item.id); at != holders.end()) {
      entry.item.parent = file;
      entry.item.track = static_cast<std::uint32_t>(at - holders.begin());
      track(file, items);
      break;
    }
  }
  known_.put(std::move(entry));
}

void RecordingTracker::relink_witnesses(const std::vector<Relink>& relinks) {
  for (const auto& [from, to] : relinks) {
    for (const auto slot : known_.store().children(from)) {
      auto entry = known_.store().entry(slot);
      entry.item.parent = to;
      known_.put(std::move(entry));
    }
  }
}

void RecordingTracker::note(const CatalogueEvent& event, const CatalogueStore& store) {
  // `review` must learn that the file was missing, even if that was before the last start.
  if (const auto* added = std::get_if<ItemAdded>(&event);
      added != nullptr && known_.store().find(added->entry.item.id) != no_slot) {
    returned_.insert(added->entry.item.id);
  }
  const auto* changed = std::get_if<ItemChanged>(&event);
  const auto slot = changed != nullptr ? store.find(changed->entry.item.id) : no_slot;
  if (slot != no_slot && store.at(slot).is_folder()) {
    changed_folders_.try_emplace({store.text(store.at(slot).folder), store.path(slot)},
                                 store.at(slot).id);
  }
}

void RecordingTracker::move_missing(const CatalogueStore& store) {
  const auto folders = std::exchange(changed_folders_, {});
  const auto& known = known_.store();
  const bool has_moved = std::ranges::any_of(folders, [&store](const auto& each) {
    return store.find(each.first.folder, each.first.path) != store.find(each.second);
  });
  for (const auto slot : has_moved ? known.slots() : std::vector<Slot>()) {
    if (known.at(slot).is_folder() || known.at(slot).folder == TextId::empty ||
        store.find(known.at(slot).id) != no_slot) {
      continue;
    }
    auto entry = known.entry(slot);
    for (LibraryPlace above{entry.folder, entry.path}; !above.path.empty();) {
      above.path.resize(split_path(above.path).first.size());
      const auto folder = folders.find(above);
      if (const auto now = folder == folders.end() ? no_slot : store.find(folder->second);
          now != no_slot) {
        const auto below = entry.path.substr(above.path.empty() ? 0 : above.path.size() + 1);
        entry.folder = store.text(store.at(now).folder);
        entry.path = join_path(store.path(now), below);
        known_.put(std::move(entry));
        break;
      }
    }
  }
}

std::vector<Relink> RecordingTracker::review(const std::vector<ItemId>& ids,
                                             const CatalogueStore& store, WorkBudget& budget) {
  const auto& known = known_.store();
  std::vector<Relink> detached;
  for (const auto& id : ids) {
    const auto slot = known.find(id);
    const auto now = slot == no_slot || known.at(slot).is_folder() ? no_slot : store.find(id);
    const bool was_missing = returned_.erase(id) != 0;
    if (now == no_slot || is_described_alike(known, slot, store, now)) {
      continue;
    }
    budget.spend(KnownItems::put_units);
    if (known.at(slot).version != store.at(now).version &&
        !is_corrected_cue_track(known, slot, store, now) &&
        (is_replaced({known, slot}, {store, now}) ||
         (was_missing && is_next_picture({known, slot}, {store, now})))) {
      auto former = known.entry(slot);
      former.item.id = item_id_of(to_text(id), to_text(former.item.version));
      detached.push_back({id, former.item.id});
      known_.put(std::move(former));
    }
    known_.put(store.entry(now));
  }
  relink_witnesses(detached);
  return detached;
}

/// Takes those that have heirs out of `missing`.
void RecordingTracker::find_heirs(std::set<ItemId>& missing, const LibraryItems& items,
                                  const std::vector<Slot>* changed, Relinking& found) {
  const auto& known = known_.store();
  const auto& store = items.store();
  std::erase_if(missing, [&](const ItemId& id) {
    const auto& former = known.at(known.find(id));
    const bool is_hopeless = former.kind == ItemKind::video && changed != nullptr &&
                             std::ranges::none_of(*changed, [&](Slot slot) {
                               return may_succeed(former, store.at(slot));
                             });
    auto succession = is_hopeless ? std::nullopt : find_succession(items, &known, id, true);
    if (!succession) {
      return false;
    }
    for (auto& entry : std::exchange(succession->awaited, {})) {
      known_.put(std::move(entry));
    }
    for (const auto& heir : succession->heirs) {
      track(heir.id, items);
    }
    const auto is_file = [&store](const Heir& heir) { return store.find(heir.id) != no_slot; };
    found.relinks.push_back({id, std::ranges::find_if(succession->heirs, is_file)->id});
    found.successions.emplace(id, std::move(*succession));
    return true;
  });
}

void RecordingTracker::find_files(std::set<ItemId> missing, const LibraryItems& items,
                                  const std::vector<Slot>* changed, Relinking& found) {
  find_heirs(missing, items, changed, found);
  if (missing.empty()) {
    return;
  }
  const auto& known = known_.store();
  std::vector<Slot> sought;
  if (changed != nullptr) {
    sought = worth_seeking(missing, known, items.store(), *changed);
  } else {
    std::ranges::transform(missing, std::back_inserter(sought),
                           [&known](const ItemId& id) { return known.find(id); });
  }
  std::vector<Recording> wanted;
  wanted.reserve(sought.size());
  for (const auto slot : sought) {
    wanted.emplace_back(known, slot);
  }
  auto lost = sought.begin();
  const auto candidates =
      changed != nullptr ? *changed : index_of(items.store()).candidates(wanted);
  for (const auto slot : find_recordings(wanted, items.store(), items.view().scope(), candidates)) {
    if (const auto from = known.at(*lost++).id; slot != no_slot) {
      found.relinks.push_back({from, listed_id_of(items.store().at(slot).id, items)});
    }
  }
}

bool RecordingTracker::is_lost(const ItemId& id, const LibraryView& view) const {
  const auto slot = known_.store().find(id);
  if (slot == no_slot) {
    return false;
  }
  const auto& described = known_.store().at(slot);
  if (described.is_folder()) {  // All accounts share its witness, which some may not see.
    return known_.store().find(described.parent) != no_slot &&
           view.store().find(described.parent) == no_slot;
  }
  const auto file = view.store().find(id);
  // A song outside the scope keeps its marks, as the limit may change again.
  return file == no_slot ||
         (described.kind == ItemKind::video && !view.store().is_in(view.scope(), file));
}

Relinking RecordingTracker::follow(const std::vector<ItemId>& ids, const LibraryItems& items,
                                   const std::vector<Slot>* changed) {
  const auto& known = known_.store();
  const auto& store = items.store();
  auto& sought = sought_[items.view().account()];
  std::set<ItemId> missing;
  std::set<ItemId> still_missing;
  std::vector<ItemId> containers;
  std::vector<Relink> renamed;
  for (auto id : ids) {
    if (const auto listed = listed_id_of(id, items); listed != id) {
      renamed.push_back({id, listed});
      track(listed, items);
      continue;
    }
    track(id, items);
    const bool is_missing = is_lost(id, items.view());
    if (const auto slot = known.find(id); slot != no_slot && known.at(slot).is_folder()) {
      containers.push_back(std::exchange(id, known.at(slot).parent));
    }
    if (is_missing) {
      const bool is_news = sought.insert(id).second || changed == nullptr;
      (is_news || missing.contains(id) ? missing : still_missing).insert(id);
    } else {
      sought.erase(id);
    }
  }
  Relinking found;
  auto& relinks = found.relinks;
  find_files(std::move(missing), items, nullptr, found);
  find_files(std::move(still_missing), items, changed, found);
  for (const auto& relink : relinks) {
    if (store.find(relink.from) == no_slot) {
      relink_witnesses({relink});
    }
    track(relink.to, items);
  }
  for (const auto& id : containers) {
    const auto& described = known.at(known.find(id));
    const auto witness = items.find(described.parent);
    const auto holders = witness && witness->is_entry()
                             ? holders_of(witness->slot(), described.collection, items)
                             : std::vector<ItemId>();
    const auto heir = described.track < holders.size() ? holders[described.track] : ItemId{};
    if (const auto ref = items.find(id); ref && heir != id) {
      choose_witness(*ref, items);
    } else if (!ref && !heir.is_zero() && store.find(id) == no_slot && items.find(heir)) {
      relinks.push_back({id, heir});
      track(heir, items);
    }
  }
  relinks.insert(relinks.end(), renamed.begin(), renamed.end());
  return found;
}

const RecordingIndex& RecordingTracker::index_of(const CatalogueStore& store) {
  auto budget = WorkBudget::unlimited();
  static_cast<void>(index_.catch_up(store, budget));
  return index_;
}

/// The id of a container that was exported. Those of groups are the same at every home.
ItemId RecordingTracker::container_like(const Item& imported, const LibraryItems& items) {
  if (imported.collection != Collection::folder || items.find(imported.id)) {
    return imported.id;
  }
  const auto folder =
      index_of(items.store()).only_folder(imported.title, items.store(), items.view().scope());
  return folder == no_slot ? imported.id : items.store().at(folder).id;
}

std::vector<ItemId> RecordingTracker::adopt(const std::vector<Item>& imported,
                                            const LibraryItems& items, CatalogueStore& described) {
  std::vector<Slot> slots;
  slots.reserve(imported.size());
  for (const auto& item : imported) {
    slots.push_back(described.put(entry_of_imported(item, items.view().account())));
  }
  const auto& store = items.store();
  std::vector<ItemId> ids(imported.size());
  std::vector<Recording> wanted;
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < imported.size(); ++i) {
    const auto here = items.find(imported[i].id);
    if (described.at(slots[i]).is_folder()) {
      ids[i] = container_like(imported[i], items);
    } else if (here && here->is_entry() &&
               !is_replaced({described, slots[i]}, {store, here->slot()})) {
      ids[i] = listed_id_of(imported[i].id, items);
    } else {
      wanted.emplace_back(described, slots[i]);
      places.push_back(i);
    }
  }
  const auto found = wanted.empty() ? std::vector<Slot>()
                                    : find_recordings(wanted, items.store(), items.view().scope(),
                                                      index_of(store).candidates(wanted));
  for (std::size_t each = 0; each < places.size(); ++each) {
    const auto i = places[each];
    if (found[each] != no_slot) {
      ids[i] = listed_id_of(store.at(found[each]).id, items);
    } else if (items.find_missing(imported[i].id)) {
      ids[i] = imported[i].id;
    } else {
      ids[i] = described.at(slots[i]).id;
    }
  }
  return ids;
}

void RecordingTracker::forget(const ItemId& id) {
  known_.erase(id);
  for (auto& [account, sought] : sought_) {
    sought.erase(id);
  }
}

}  // namespace hearth::home
