#include "actors/library/catalogue/move_tracker.hpp"

#include "actors/library/catalogue/merged_items.hpp"
#include "actors/library/entries/item_id.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <chrono>

namespace hearth::home {

namespace {

/// A copy inherits its original's id if the original is deleted this soon after the copy is found.
constexpr Millis copy_window = std::chrono::hours(1);
constexpr std::size_t new_items_max = 50'000;

GoneItem traced_item(const CatalogueStore& store, Slot slot) {
  return {store.at(slot).id, store.at(slot).added_at_ms, trace_of(store, slot)};
}

/// Whether the id of the vanished `item` is still free: no file at a new path has taken it.
bool is_unclaimed(const GoneItem& item, const CatalogueStore& store) {
  const auto slot = store.find(item.item);
  return slot == no_slot || trace_of(store, slot) == item.trace;
}

/// Derives an unused id from the path of a new item. Only folders get `salt`: after a restore, play
/// queues need files to get their old ids again. That is safe, as share links check file content.
ItemId unused_id(const FileSeen& file, const std::string& salt, const CatalogueStore& store) {
  const auto first = item_id_of(file.is_folder ? salt + file.folder : file.folder, file.path);
  for (auto id = first;; id = item_id_of(to_text(id), file.path)) {
    // A deleted item's id is taken, unless its record is from an old release that stored no path
    // (`trace.place`). Ids then never left their path, so a file here may have that id again.
    const auto gone = store.gone().find(id);
    if (store.find(id) == no_slot &&
        (gone == store.gone().end() || (gone->second.trace.place == 0 && !file.is_folder))) {
      return id;
    }
  }
}

/// Whether over half of a folder's children are in place: reachable and not in `changed` (sorted).
bool keeps_its_children(const ItemId& folder, const std::vector<ItemId>& changed,
                        const CatalogueStore& store) {
  auto children = store.children(store.parent_within(folder));
  std::erase_if(children, [&](Slot child) { return store.at(child).is_cue_track(); });
  const auto kept = std::ranges::count_if(children, [&](Slot child) {
    return !store.is_unavailable(child) && !std::ranges::binary_search(changed, store.at(child).id);
  });
  return 2 * kept > std::ssize(children);
}

/// Whether the folder `found` has replaced the catalogue's folder `listed` at the same path. New
/// inodes are no proof, as a replacement disk has them too, so half or more of the files must be
/// gone (`missed`). Without stable inodes all must be gone, and none just renamed (`arrived`).
bool is_other_folder(const FileSeen& found, const StoredEntry& listed,
                     const std::vector<ItemId>& missed, const std::vector<std::uint64_t>& arrived,
                     const CatalogueStore& store) {
  if (!found.is_folder || listed.disk.key == 0) {
    return false;
  }
  const bool has_inode = is_inode_key(listed.disk.key) || is_inode_key(found.disk.key);
  std::size_t files = 0;
  std::size_t kept = 0;
  for (auto below = store.children(store.parent_within(listed.id)); !below.empty();) {
    const auto& entry = store.at(below.back());
    below.pop_back();
    if (entry.is_folder()) {
      const auto children = store.children(entry.id);
      below.insert(below.end(), children.begin(), children.end());
    } else if (!entry.is_cue_track()) {
      ++files;
      const bool is_kept = !std::ranges::binary_search(missed, entry.id) ||
                           (!has_inode && std::ranges::binary_search(arrived, entry.disk.key));
      kept += is_kept ? 1U : 0U;
    }
  }
  return has_inode ? 2 * kept <= files : kept == 0;
}

/// Whether the file has kept its sound or its picture, so that only its tags have changed.
bool has_only_new_tags(const StoredEntry& listed, const FileProbed& found) {
  return listed.proof != 0 && found.proof != 0 ? listed.proof == found.proof
                                               : listed.sound != 0 && listed.sound == found.sound;
}

/// Gives `copy` the id and the added date of `original`, which may already be deleted.
void replace_copy(const GoneItem& original, Slot copy, const CatalogueStore& store,
                  const WriteEvent& write) {
  const auto id = original.item;
  auto entry = store.entry(copy);
  const auto copy_id = std::exchange(entry.item.id, id);
  entry.item.added_at_ms = original.added_at_ms;
  write(ItemRemoved{copy_id});
  if (const auto listed = store.find(id); listed == no_slot) {
    write(ItemAdded{std::move(entry)});
  } else {
    const auto& before = store.at(listed);
    if (entry.fingerprint == before.fingerprint && entry.mtime_ns == before.mtime_ns) {
      entry.item.version = before.version;
    }
    write(ItemChanged{std::move(entry)});
  }
  auto children = store.children(copy_id);
  std::erase_if(children, [&](Slot child) { return store.at(child).is_cue_track(); });
  for (const auto slot : children) {
    auto child = store.entry(slot);
    child.item.parent = id;
    write(ItemChanged{std::move(child)});
  }
}

}  // namespace

/// The known item that best matches a file so far. On a tie the first stays, and `is_tied` is set.
struct MoveTracker::Match {
  ItemId id;
  Likeness likeness;
  bool is_tied = false;

  [[nodiscard]] bool would_take(Likeness other) const {
    return other > likeness || (other == likeness && !is_tied);
  }
  void take(const ItemId& candidate, Likeness other) {
    if (other > likeness) {
      *this = {candidate, other, false};
    } else if (candidate != id) {
      is_tied = true;
    }
  }
};

void MoveTracker::begin(const ScanWalked& walked, const CatalogueStore& store) {
  auto& own = runs_[walked.run] = {{}, {}, walked.arrived, {}, walked.absent};
  own.missed.insert(own.missed.end(), walked.rewritten.begin(), walked.rewritten.end());
  std::ranges::sort(own.missed);
  auto changed = walked.replaced.empty() ? std::vector<ItemId>() : own.missed;
  changed.insert(changed.end(), walked.replaced.begin(), walked.replaced.end());
  std::sort(changed.begin(), changed.end());
  for (const auto& id : walked.replaced) {
    // Without stable inodes, a folder's disk key is a hash of its listing and changes with any
    // edit. Such a folder may have moved only if half or more of its children changed too.
    if (const auto slot = store.find(id);
        slot != no_slot &&
        (is_inode_key(store.at(slot).disk.key) || !keeps_its_children(id, changed, store))) {
      own.replaced.emplace_back(id, store.at(slot).disk.key);
    }
  }
  std::vector<GoneItem> absent;
  absent.reserve(walked.absent.size());
  for (const auto& id : walked.absent) {
    absent.push_back(traced_item(store, store.find(id)));
  }
  own.departed.emplace_back(std::move(absent));

  // An item that is unavailable, or whose path holds another file, counts as moved only if a scan
  // finds its `DiskState::key` (usually the inode) at a new path.
  for (auto& [number, run] : runs_) {
    if (number != walked.run) {
      run.take_arrived(own.replaced, store);
    }
    own.take_arrived(run.replaced, store);
  }
  Suspects unavailable;
  for (const auto slot : store.has_unavailable() ? store.slots() : std::vector<Slot>()) {
    if (store.is_unavailable(slot) && !store.at(slot).is_cue_track()) {
      unavailable.emplace_back(store.at(slot).id, store.at(slot).disk.key);
    }
  }
  for (auto& [number, run] : runs_) {
    run.take_arrived(unavailable, store);
  }
}

void MoveTracker::Run::take_arrived(const Suspects& suspects, const CatalogueStore& store) {
  std::vector<GoneItem> moved;
  for (const auto& [id, key] : suspects) {
    const auto slot = std::ranges::binary_search(arrived, key) ? store.find(id) : no_slot;
    if (slot != no_slot && store.at(slot).disk.key == key) {
      moved.push_back(traced_item(store, slot));
    }
  }
  if (!moved.empty()) {
    departed.emplace_back(std::move(moved));
  }
}

void MoveTracker::end(std::uint64_t run) {
  runs_.erase(run);
  refresh_gone();
}

bool MoveTracker::has_arrived(std::uint64_t key) const {
  return std::ranges::any_of(runs_, [key](const auto& run) {
    return std::ranges::binary_search(run.second.arrived, key);
  });
}

bool MoveTracker::has_departed(const ItemTrace& place) const {
  bool found = false;
  for (const auto& [number, run] : runs_) {
    for (const auto& index : run.departed) {
      index.visit_similar(place,
                          [&](const GoneItem&, Likeness like) { found = found || like.place; });
    }
  }
  return found;
}

bool MoveTracker::is_newer(const StoredEntry& copy, const StoredEntry& original) const {
  const auto later = run_by_new_item_.find(copy.id);
  const auto earlier = run_by_new_item_.find(original.id);
  return later != run_by_new_item_.end() && original.added_at_ms <= later->second.found_at_ms &&
         (earlier == run_by_new_item_.end() || earlier->second.run < later->second.run);
}

void MoveTracker::match_departed(const ItemTrace& trace, const CatalogueStore& store,
                                 Match& best) const {
  const TraceIndex::Visit consider = [&](const GoneItem& item, Likeness like) {
    // A copy must not take the id of a file that has itself been found elsewhere.
    if (best.would_take(like) && (like.key || (like.content && !has_arrived(item.trace.key))) &&
        is_unclaimed(item, store)) {
      best.take(item.item, like);
    }
  };
  for (const auto& [number, run] : runs_) {
    for (const auto& index : run.departed) {
      index.visit_similar(trace, consider);
    }
  }
}

void MoveTracker::match_gone(const ItemTrace& trace, bool place_suffices,
                             const CatalogueStore& store, Match& best) {
  if (!gone_) {
    std::vector<GoneItem> items;
    items.reserve(store.gone().size());
    for (const auto& [id, item] : store.gone()) {
      if (!is_merged(item)) {  // Its id must not pass to a later copy.
        items.push_back(item);
      }
    }
    std::ranges::stable_sort(items, {}, &GoneItem::added_at_ms);
    gone_.emplace(std::move(items));
  }
  gone_->visit_similar(trace, [&](const GoneItem& item, Likeness like) {
    const bool is_back = (like.place && place_suffices) || (like.content && like.name);
    if (best.would_take(like) && (like.key || (is_back && !has_arrived(item.trace.key))) &&
        store.gone().contains(item.item)) {
      best.take(item.item, like);
    }
  });
}

ItemId MoveTracker::identify(std::uint64_t run, const FileProbed& probed,
                             const CatalogueStore& store, const WriteEvent& write) {
  const auto& file = probed.file;
  const auto occupant = store.find(file.folder, file.path);
  const bool is_alike = occupant != no_slot && store.at(occupant).is_folder() == file.is_folder;
  if (is_alike && store.at(occupant).disk.key == file.disk.key) {
    return store.at(occupant).id;
  }
  if (is_alike && has_only_new_tags(store.at(occupant), probed)) {
    return_folder_ids(runs_[run], file, store, write);
  }
  // Entries from earlier releases have no fingerprint, and are matched by size and mtime.
  std::vector traces{trace_at(file.folder, file.path, file.disk.key,
                              file.is_folder ? 0 : stable_hash(file.size, file.mtime_ns))};
  if (file.fingerprint != 0) {
    traces.push_back(trace_at(file.folder, file.path, file.disk.key, file.fingerprint));
  }
  Match best;
  if (!probed.moved_from.is_zero()) {
    best.take(probed.moved_from, {.key = true, .content = true});
  }
  for (const auto& trace : traces) {
    match_departed(trace, store, best);
  }
  const bool is_vacated = ((is_alike || file.is_folder) && has_departed(traces.front())) ||
                          (is_alike && is_other_folder(file, store.at(occupant), runs_[run].missed,
                                                       runs_[run].arrived, store));
  if (is_alike && !is_vacated) {
    // Keep the path's id if an editor saved the file by renaming a temporary file over it.
    const auto moved = best.likeness.key ? store.find(best.id) : no_slot;
    if (!best.likeness.key ||
        (moved != no_slot && !file.is_folder && is_newer(store.at(moved), store.at(occupant)))) {
      return store.at(occupant).id;
    }
  }
  if (best.id.is_zero()) {
    // A new folder or playlist under a deleted one's name must not inherit who may see it.
    const bool place_suffices =
        !file.is_folder && probed.item.collection != Collection::playlist_file;
    for (const auto& trace : traces) {
      match_gone(trace, place_suffices, store, best);
    }
  }
  // If neither inode nor path breaks a tie, a folder gets a new id, so no share follows a guess.
  const bool is_guess =
      file.is_folder && best.is_tied && !best.likeness.place && !is_inode_key(file.disk.key);
  const auto id = best.id.is_zero() || is_guess ? unused_id(file, salt_, store) : best.id;
  if (occupant != no_slot && store.at(occupant).id != id) {
    if (is_alike && file.is_folder && !is_inode_key(file.disk.key) && best.id.is_zero() &&
        !has_departed(traces.front())) {
      runs_[run].doubted.emplace(file.path, traced_item(store, occupant));
    }
    write(ItemRemoved{store.at(occupant).id});
  }
  if (file.is_folder && (is_vacated || occupant != no_slot)) {
    runs_[run].unsettled.push_back(id);
  }
  const auto parent = store.find(file.folder, split_path(file.path).first);
  if (parent != no_slot) {
    note_move(id, file.disk.key, store.at(parent).id, store);
  }
  return id;
}

void MoveTracker::return_folder_ids(Run& run, const FileSeen& file, const CatalogueStore& store,
                                    const WriteEvent& write) {
  for (std::string_view path = file.path; !path.empty() && !run.doubted.empty();) {
    path = split_path(path).first;
    const auto former = run.doubted.extract(std::string(path));
    if (const auto folder = store.find(file.folder, path);
        former && folder != no_slot && store.find(former.mapped().item) == no_slot) {
      replace_copy(former.mapped(), folder, store, write);
    }
  }
}

void MoveTracker::note_new(const ItemId& id, std::uint64_t run, WallTime now) {
  if (run_by_new_item_.size() < new_items_max) {
    run_by_new_item_.emplace(id, NewItem{run, now.time_since_epoch().count()});
  }
}

void MoveTracker::note_move(const ItemId& id, std::uint64_t new_key, const ItemId& new_parent,
                            const CatalogueStore& store) {
  if (run_by_new_item_.contains(new_parent)) {
    folder_copies_.note_move(id, new_key, new_parent, store);
  }
}

std::vector<Slot> MoveTracker::unclaimed(std::uint64_t run, const CatalogueStore& store) const {
  std::vector<Slot> slots;
  if (const auto found = runs_.find(run); found != runs_.end() && !found->second.departed.empty()) {
    for (const auto& item : found->second.departed.front().items()) {
      if (const auto slot = store.find(item.item); slot != no_slot && is_unclaimed(item, store)) {
        slots.push_back(slot);
      }
    }
  }
  return slots;
}

Slot MoveTracker::find_copy(Slot original, const TraceIndex& copies,
                            const CatalogueStore& store) const {
  const auto& entry = store.at(original);
  const auto trace = trace_of(store, original);
  const bool has_moved = has_arrived(trace.key);  // A scan has found the original elsewhere.
  Match best;
  copies.visit_similar(trace, [&](const GoneItem& item, Likeness like) {
    const auto copy = best.would_take(like) ? store.find(item.item) : no_slot;
    if (copy == no_slot || !is_newer(store.at(copy), entry)) {
      return;
    }
    if ((like.key && is_inode_key(trace.key)) ||
        (like.content && !has_moved && (like.name || store.at(copy).mtime_ns == entry.mtime_ns))) {
      best.take(item.item, like);
    }
  });
  return best.id.is_zero() ? folder_copies_.copy_of(entry.id, trace, store) : store.find(best.id);
}

void MoveTracker::take_over(const GoneItem& original, Slot copy, const CatalogueStore& store,
                            const WriteEvent& write) {
  note_move(original.item, store.at(copy).disk.key, store.at(copy).parent, store);
  replace_copy(original, copy, store, write);
}

/// Gives the id of each deleted folder to its copy, if a scan has found one since the deletion.
void MoveTracker::revive_folders(const CatalogueStore& store, const WriteEvent& write) {
  for (const auto& folder : folder_copies_.awaited(store)) {
    if (const auto copy = folder_copies_.copy_of(folder.item, folder.trace, store);
        copy != no_slot) {
      take_over(folder, copy, store, write);
    }
  }
}

std::vector<Slot> MoveTracker::hand_over(std::vector<Slot> deleted, WallTime now,
                                         bool scans_elsewhere, const CatalogueStore& store,
                                         const WriteEvent& write) {
  const auto oldest_ms = (now - copy_window).time_since_epoch().count();
  std::erase_if(run_by_new_item_, [&](const auto& item) {
    const auto slot = store.find(item.first);
    return slot == no_slot || item.second.found_at_ms < oldest_ms;
  });
  std::sort(deleted.begin(), deleted.end());
  const auto may_take_over = [&](const ItemId& id) {
    return run_by_new_item_.contains(id) && !std::ranges::binary_search(deleted, store.find(id));
  };
  folder_copies_.prune(now - copy_window, may_take_over, store);
  revive_folders(store, write);
  if (deleted.empty() || (run_by_new_item_.empty() && !scans_elsewhere)) {
    return deleted;
  }
  std::vector<GoneItem> recent;
  for (const auto& [id, run] : run_by_new_item_) {
    if (store.find(id) != no_slot && may_take_over(id)) {
      recent.push_back(traced_item(store, store.find(id)));
    }
  }
  const TraceIndex copies(std::move(recent));
  sort_children_first(deleted, store);
  std::vector<Slot> left;
  for (const auto original : deleted) {
    if (const auto copy = find_copy(original, copies, store); copy == no_slot) {
      left.push_back(original);
      folder_copies_.note_deleted(store.at(original), now, scans_elsewhere);
    } else {
      take_over(traced_item(store, original), copy, store, write);
    }
  }
  return left;
}

std::vector<ItemId> MoveTracker::unsettled_folders() const {
  std::vector<ItemId> folders;
  for (const auto& [number, run] : runs_) {
    folders.insert(folders.end(), run.unsettled.begin(), run.unsettled.end());
  }
  return folders;
}

}  // namespace hearth::home
