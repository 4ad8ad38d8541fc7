#include "actors/library/changes/recording_tracker.hpp"

#include "actors/library/changes/witnesses.hpp"
#include "actors/library/entries/cue_tracks.hpp"
#include "actors/library/entries/item_id.hpp"
#include "actors/library/entries/scan_scope.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/works/film_work.hpp"
#include "actors/library/works/hard_links.hpp"
#include "actors/library/works/likeness.hpp"
#include "actors/library/works/recording.hpp"

#include <algorithm>
#include <string>
#include <tuple>
#include <unordered_set>
#include <utility>

namespace hearth::home {

namespace {

/// The id that lists show. It differs for a group's old id, and for a cue track that is a file too.
ItemId listed_id_of(const ItemId& id, const LibraryItems& items) {
  if (const auto slot = items.store().find(id); slot != no_slot) {
    return items.store().at(items.index().folders().splits().listed_as(slot)).id;
  }
  const auto group = items.find(id);
  return group ? items.id(*group) : id;
}

/// Whether `found` is a new picture that only reuses the name of `deleted`, as cameras often do.
bool is_next_picture(const Recording& deleted, const Recording& found) {
  return found.kind == ItemKind::image && deleted.fingerprint != 0 &&
         deleted.fingerprint != found.fingerprint && deleted.disk_key != found.disk_key &&
         (deleted.proof == 0 || deleted.proof != found.proof) &&
         (!deleted.taken_at_s || deleted.taken_at_s != found.taken_at_s);
}

bool is_described_alike(const CatalogueStore& known, Slot before, const CatalogueStore& store,
                        Slot after) {
  const auto& one = known.at(before);
  const auto& other = store.at(after);
  return one.version == other.version && one.probe_version == other.probe_version &&
         one.fingerprint == other.fingerprint && one.proof == other.proof &&
         one.name() == other.name() && known.text(one.directory) == store.text(other.directory) &&
         known.text(one.folder) == store.text(other.folder) &&
         known.tag(before, "musicbrainz_albumid") == store.tag(after, "musicbrainz_albumid") &&
         work_of(known, LibraryScope::all(), one) == work_of(store, LibraryScope::all(), other);
}

/// Returns the files with metadata in `known` that may belong to the series of `episode`: those
/// below the series' folder, or else the episode's own. Empty if `episode` has no episode number.
std::vector<Slot> known_beside(const CatalogueEntry& episode, const CatalogueStore& known) {
  const auto folder = episode.series.title.empty() ? split_path(episode.path).first
                                                   : std::string_view(episode.series.path);
  return episode.item.details.film.episode == 0 ? std::vector<Slot>() : known.below(folder);
}

/// Whether `episode` has the content of a file of its series in `known`, but another number.
bool is_renumbered(const CatalogueEntry& episode, const CatalogueStore& known) {
  const auto& facts = episode.item.details.film;
  return episode.fingerprint != 0 &&
         std::ranges::any_of(known_beside(episode, known), [&](Slot slot) {
           const auto& other = film_facts(known.at(slot));
           return known.at(slot).fingerprint == episode.fingerprint &&
                  known.at(slot).id != episode.item.id &&
                  (other.season != facts.season || other.episode != facts.episode);
         });
}

/// Returns the known episodes with the numbers and rough length of `episode`, but another title.
std::vector<Slot> retitled_by(const CatalogueEntry& episode, const CatalogueStore& known) {
  const auto numbers = [](const FilmFacts& facts) {
    return std::tie(facts.keys.film, facts.season, facts.episode, facts.last_episode, facts.part);
  };
  const auto& own = episode.item.details.film;
  auto slots = known_beside(episode, known);
  std::erase_if(slots, [&](Slot slot) {
    const auto& other = known.at(slot);
    const auto label = film_facts(other).keys.label;
    const auto [shorter_ms, longer_ms] = std::minmax(episode.item.duration_ms, other.duration_ms);
    return numbers(own) != numbers(film_facts(other)) || label == 0 || label == own.keys.label ||
           known.text(other.folder) != episode.folder || longer_ms - shorter_ms > longer_ms / 6;
  });
  return slots;
}

/// Finds another release of an exported video in this library. `no_slot` unless it maps one to one.
Slot other_release(const ItemId& id, const CatalogueStore& described, const LibraryItems& items) {
  const auto found = find_succession(items, &described, id, true);
  return found && found->heirs.size() == 1 && !found->heirs.front().is_merged
             ? items.store().find(found->heirs.front().id)
             : no_slot;
}

/// Builds an imported item's placeholder, which has no media folder and an id unique to `account`.
CatalogueEntry entry_of_imported(const Item& imported, const AccountId& account) {
  CatalogueEntry entry;
  entry.item = imported;
  // Exports never carry film facts. Drop any that were sent, as the quota would not count them.
  entry.item.details.film = {};
  entry.path = imported.context.file_name;
  entry.item.id = item_id_of(
      to_text(account) + to_text(imported.id),
      imported.title + '\n' + imported.artist + '\n' + imported.album + '\n' + entry.path);
  return entry;
}

/// Returns the `missing` items' slots in `known`, except for imported ones whose title or recording
/// id matches none of `candidates`. That cheap filter avoids a full comparison after each scan.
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

/// Updates the series folder of an episode whose path changed as an ancestor folder moved. The
/// sizes are the old lengths of the episode's path and of the moved folder's path.
void move_series_folder(CatalogueEntry& moved, std::size_t former_path_size,
                        std::size_t moved_folder_size) {
  auto& series = moved.series.path;
  const bool has_stayed = series.size() < moved_folder_size && moved.path.starts_with(series + '/');
  if (!moved.series.title.empty() && !has_stayed) {
    const auto within = former_path_size - std::min(former_path_size, series.size());
    series = moved.path.substr(0, moved.path.size() - std::min(moved.path.size(), within));
  }
}

}  // namespace

void RecordingTracker::track(const ItemId& id, const LibraryItems& items) {
  const auto ref = known_.store().find(id) == no_slot ? items.find(id) : std::nullopt;
  if (ref && (ref->is_group() || items.is_folder(*ref))) {
    choose_witness(*ref, items, known_);
  } else if (ref && ref->is_entry()) {
    known_.put(items.store().entry(ref->slot()));
  }
}

void RecordingTracker::note(const CatalogueEvent& event, const CatalogueStore& store) {
  // Remember an added file if its metadata was saved before, or if it may be a retitled episode.
  const auto* added = std::get_if<ItemAdded>(&event);
  if (added != nullptr && (known_.store().find(added->entry.item.id) != no_slot ||
                           !retitled_by(added->entry, known_.store()).empty())) {
    returned_.insert(added->entry.item.id);
  }
  const auto* changed = std::get_if<ItemChanged>(&event);
  const auto slot = changed != nullptr ? store.find(changed->entry.item.id) : no_slot;
  if (slot != no_slot && store.at(slot).is_folder()) {
    changed_folders_.try_emplace({store.text(store.at(slot).folder), store.path(slot)},
                                 store.at(slot).id);
  }
  const bool has_new_bytes =
      slot != no_slot && store.at(slot).fingerprint != changed->entry.fingerprint;
  if (added != nullptr || has_new_bytes) {
    if (const auto& entry = added != nullptr ? added->entry : changed->entry;
        is_renumbered(entry, known_.store())) {
      renumbered_[entry.fingerprint] = entry.item.id;
    }
  }
}

Slot RecordingTracker::renumbered_copy(const StoredEntry& former,
                                       const CatalogueStore& store) const {
  const auto found = renumbered_.find(former.fingerprint);
  const auto slot = found == renumbered_.end() ? no_slot : store.find(found->second);
  return slot != no_slot && store.at(slot).fingerprint == former.fingerprint ? slot : no_slot;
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
        move_series_folder(entry, known.path(slot).size(), above.path.size());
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
    // A new file with the numbers of a tracked episode but another title stays a candidate to
    // replace that episode only if the episode's own file is gone.
    if (const auto file = was_missing && slot == no_slot ? store.find(id) : no_slot;
        file != no_slot &&
        std::ranges::any_of(retitled_by(store.entry(file), known),
                            [&](Slot each) { return store.find(known.at(each).id) == no_slot; })) {
      returned_.insert(id);
    }
    if (now == no_slot || is_described_alike(known, slot, store, now)) {
      continue;
    }
    budget.spend(KnownItems::put_units);
    if (known.at(slot).version != store.at(now).version &&
        !is_corrected_cue_track(known, slot, store, now) &&
        (is_replaced({known, slot}, {store, now}) ||
         (known.at(slot).fingerprint != store.at(now).fingerprint &&
          renumbered_copy(known.at(slot), store) != no_slot) ||
         (was_missing && is_next_picture({known, slot}, {store, now})))) {
      auto former = known.entry(slot);
      // Give the overwritten content an unused id. The first may be taken by an earlier overwrite.
      while (known.find(former.item.id) != no_slot) {
        former.item.id = overwritten_id(former.item);
      }
      detached.push_back({id, former.item.id});
      known_.put(std::move(former));
      relink_witness(detached.back(), known_);
    }
    known_.put(store.entry(now));
  }
  return detached;
}

/// Looks for the files that replaced those in `missing`, and adds them to `found`. It removes from
/// `missing` each file that has a replacement, or that still exists outside the account's scope.
void RecordingTracker::find_heirs(std::set<ItemId>& missing, const LibraryItems& items,
                                  const std::vector<Slot>* changed, Relinking& found) {
  const auto& known = known_.store();
  const auto& store = items.store();
  std::erase_if(missing, [&](const ItemId& id) {
    const auto& former = known.at(known.find(id));
    if (const auto copy = renumbered_copy(former, store);
        copy != no_slot && items.index().has({Ref::Table::entries, copy})) {
      add_copy(known.find(id), copy, items, found);
      return true;
    }
    const bool is_hopeless = former.kind == ItemKind::video && changed != nullptr &&
                             std::ranges::none_of(*changed, [&](Slot slot) {
                               return may_succeed(former, store.at(slot));
                             });
    auto succession = is_hopeless ? std::nullopt : find_succession(items, &known, id, true);
    for (auto at = returned_.begin(); !succession && !is_hopeless && at != returned_.end(); ++at) {
      if (const auto file = store.find(*at);
          file != no_slot && may_succeed(former, store.at(file)) && items.find(*at) &&
          std::ranges::count(retitled_by(store.entry(file), known), known.find(id)) != 0) {
        add_copy(known.find(id), file, items, found);
        found.successions.at(id).is_guess = true;
        return true;
      }
    }
    if (!succession) {
      return store.find(id) != no_slot;  // A file that is merely hidden keeps its personal data.
    }
    for (auto& entry : std::exchange(succession->awaited, {})) {
      known_.put(std::move(entry));
    }
    for (const auto& heir : succession->heirs) {
      track(heir.id, items);
    }
    const auto is_file = [&store](const Heir& heir) { return store.find(heir.id) != no_slot; };
    if (store.find(id) == no_slot) {
      relink_witness({id, std::ranges::find_if(succession->heirs, is_file)->id, RelinkKind::guess},
                     known_);
    }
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
    if (const auto former = *lost++; slot != no_slot) {
      add_copy(former, slot, items, found);
    }
  }
}

void RecordingTracker::add_copy(Slot former, Slot copy, const LibraryItems& items,
                                Relinking& found) {
  const auto& known = known_.store();
  const auto& store = items.store();
  const auto& entry = known.at(former);
  const auto heir = listed_id_of(store.at(copy).id, items);
  const Recording before(known, former);
  const Recording after(store, copy);
  // The names of one file have shared their plays already.
  const bool adds_plays = entry.kind != ItemKind::video && !are_one_file(entry, store.at(copy));
  found.successions[entry.id] = {.former = entry.id,
                                 .length_ms = entry.duration_ms,
                                 .heirs = {{heir}},
                                 .adds_plays = adds_plays,
                                 .is_guess = is_mere_likeness(before, after) ||
                                             !is_upgrade(known.entry(former), store.entry(copy)),
                                 .is_on_other_album = before.album != after.album};
  // An album's rating and favourite follow its song to a retagged copy, but not to another album.
  if (before.album == after.album ||
      (have_same_content(before, after) && before.track == after.track &&
       entry.is_compilation == store.at(copy).is_compilation)) {
    relink_witness({entry.id, heir, RelinkKind::guess}, known_);
  }
  track(heir, items);
}

bool RecordingTracker::is_lost(const ItemId& id, const LibraryView& view) const {
  const auto slot = known_.store().find(id);
  if (slot == no_slot) {
    return false;
  }
  const auto& described = known_.store().at(slot);
  // A container is lost if its representative file is gone, whatever this account may see.
  if (described.is_folder()) {
    return known_.store().find(described.parent) != no_slot &&
           view.store().find(described.parent) == no_slot;
  }
  const auto file = view.store().find(id);
  // A song that the account may not see keeps its ratings and plays, as access may be restored.
  return file == no_slot ||
         (described.kind == ItemKind::video && !view.store().is_in(view.scope(), file));
}

Relinking RecordingTracker::follow(const std::vector<ItemId>& ids, const LibraryItems& items,
                                   const std::vector<Slot>* changed) {
  const auto& known = known_.store();
  auto& sought = sought_[items.view().account()];
  std::set<ItemId> missing;
  std::set<ItemId> still_missing;
  std::vector<ItemId> containers;
  Relinking found;
  for (auto id : ids) {
    const auto& personal = items.view().personal();
    if (const auto row = personal.successions().find(id) == nullptr ? no_slot : known.find(id);
        row != no_slot) {
      if (known.at(row).is_folder() ? has_returned(known.at(row), items)
                                    : items.find(id).has_value()) {
        found.returned.insert(id);
      } else if (known.at(row).is_folder() && !personal.marks().contains(id)) {
        continue;
      }
    } else if (const auto listed = listed_id_of(id, items); listed != id) {
      found.renamed.push_back({id, listed});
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
  find_files(std::move(missing), items, nullptr, found);
  find_files(std::move(still_missing), items, changed, found);
  follow_containers(containers, items, found);
  return found;
}

void RecordingTracker::follow_containers(const std::vector<ItemId>& ids, const LibraryItems& items,
                                         Relinking& found) {
  for (const auto& id : ids) {
    const auto heir = holder_of_witness(known_.store().at(known_.store().find(id)), items);
    if (const auto ref = items.find(id); ref && heir != id) {
      choose_witness(*ref, items, known_);
    } else if (!ref && !heir.is_zero() && items.store().find(id) == no_slot && items.find(heir)) {
      found.successions[id] = {.former = id, .heirs = {{heir}}};
      track(heir, items);
    }
  }
}

const RecordingIndex& RecordingTracker::index_of(const CatalogueStore& store) {
  auto budget = WorkBudget::unlimited();
  static_cast<void>(index_.catch_up(store, budget));
  return index_;
}

/// Returns the local id of an exported container. Albums and other groups keep their ids.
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
    const auto file = found[each] != no_slot
                          ? found[each]
                          : other_release(described.at(slots[i]).id, described, items);
    if (file != no_slot) {
      ids[i] = listed_id_of(store.at(file).id, items);
    } else if (const auto moved = present_heirs(items, imported[i].id); !moved.heirs.empty()) {
      ids[i] = moved.heirs.front().id;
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
