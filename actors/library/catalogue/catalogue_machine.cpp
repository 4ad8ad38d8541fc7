#include "actors/library/catalogue/catalogue_machine.hpp"

#include "actors/library/catalogue/better_copies.hpp"
#include "actors/library/catalogue/misread_files.hpp"
#include "actors/library/catalogue/next_version.hpp"
#include "actors/library/entries/cue_tracks.hpp"
#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/item_id.hpp"
#include "actors/library/entries/item_trace.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <numeric>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

namespace hearth::home {

namespace {

bool has_embedded_art(const CatalogueEntry& entry) {
  return !entry.item.art_extension.empty() && entry.art_path.empty();
}

/// It differs from the id of the place, which an item that has moved away may still have.
ItemId rejection_id(std::string_view folder, const std::string& path) {
  return item_id_of(folder, path + '/');
}

bool is_rejected_in(const ScanScope& scope, const FileRejected& file) {
  return (scope.folder.empty() || scope.folder == file.folder) && scope.contains(file.path);
}

/// Folders are forgotten last, because a forgotten id is given again and shares name these.
std::tuple<bool, std::int64_t, ItemId> forgetting_order(const GoneItem& gone) {
  return {gone.trace.content == 0, gone.added_at_ms, gone.item};
}

/// Ids are hashes, so their first bytes deal them evenly into buckets that are quickly sorted.
std::size_t bucket_of(const ItemId& id, std::size_t buckets) {
  const std::size_t start = (id.bytes[0] * 256U + id.bytes[1]) * 256U + id.bytes[2];
  return (start * buckets) >> 24U;
}

void sort_by_place(std::vector<std::pair<ItemId, KnownFile>>& known) {
  const auto buckets = (known.size() / 128) + 1;
  std::vector<std::size_t> ends(buckets);
  for (const auto& each : known) {
    ++ends[bucket_of(each.first, buckets)];
  }
  std::vector<std::size_t> next(buckets);
  std::exclusive_scan(ends.begin(), ends.end(), next.begin(), std::size_t{0});
  std::inclusive_scan(ends.begin(), ends.end(), ends.begin());
  for (std::size_t bucket = 0, begin = 0; bucket < buckets; begin = ends[bucket++]) {
    while (next[bucket] < ends[bucket]) {
      auto& each = known[next[bucket]];
      std::swap(each, known[next[bucket_of(each.first, buckets)]++]);
    }
    std::ranges::sort(known.data() + begin, known.data() + ends[bucket], {},
                      &std::pair<ItemId, KnownFile>::first);
  }
}

}  // namespace

void sort_children_first(std::vector<Slot>& slots, const CatalogueStore& store) {
  const auto folders = std::stable_partition(
      slots.begin(), slots.end(), [&](Slot slot) { return !store.at(slot).is_folder(); });
  const auto length = [&](Slot slot) {
    return store.text(store.at(slot).directory).size() + store.at(slot).name_bytes;
  };
  std::stable_sort(folders, slots.end(), [&](Slot a, Slot b) { return length(a) > length(b); });
}

CatalogueMachine::CatalogueMachine(std::vector<std::string> media_folders) {
  set_media_folders(std::move(media_folders));
}

void CatalogueMachine::set_media_folders(std::vector<std::string> folders) {
  media_folders_.clear();
  for (auto& folder : folders) {
    if (auto name = media_folder_named(std::move(folder)); !is_ours(name)) {
      media_folders_.push_back(std::move(name));
    }
  }
}

void CatalogueMachine::set_unavailable(Slot slot, bool is_unavailable) {
  store_.set_unavailable(slot, is_unavailable);
  for (const auto track : cue_tracks_of(store_, slot)) {
    store_.set_unavailable(track, is_unavailable);
  }
}

// ---- decide ----

ScanOutcome CatalogueMachine::decide(const ScanBatch& batch, WallTime now) const {
  ScanOutcome outcome;
  for (const auto& probed : batch.probed) {
    decide_on(probed, now, outcome);
  }
  for (const auto& broken : batch.broken) {
    decide_on(broken, outcome);
  }
  for (const auto& cover : batch.covers) {
    decide_on(cover, outcome);
  }
  return outcome;
}

ScanOutcome CatalogueMachine::decide(const ScanFinished& finished, const ScanScope& scope) const {
  ScanOutcome outcome;
  const PathSet unreadable(finished.unreadable.begin(), finished.unreadable.end());
  SlotIndex seen;
  seen.reserve(finished.seen.size());
  for (Slot at = 0; at < finished.seen.size(); ++at) {
    seen.insert(id_hash(finished.seen[at].view()), at);
  }
  const auto is_seen = [&](const ItemId& place) {
    return seen.find(id_hash(place.view()), [&](Slot at) { return finished.seen[at] == place; }) !=
           no_slot;
  };
  const auto is_unreadable = [&](const std::string& folder, const std::string& path) {
    return find_enclosing(unreadable, join_path(folder, path)) != nullptr;
  };
  const auto holds_unscanned = [&](const ItemId& folder) {
    return !scope.is_whole() && std::ranges::any_of(store_.children(folder), [&](Slot child) {
      return !store_.at(child).is_playlist() && !store_.at(child).is_cue_track() &&
             !scope.reaches(store_.path(child));
    });
  };
  auto slots = slots_in(scope);
  auto needed = drop_settled(slots, is_seen);  // The folders that hold an item that stays.
  sort_children_first(slots, store_);
  for (const auto slot : slots) {
    const auto& entry = store_.at(slot);
    const auto& folder = store_.text(entry.folder);
    const auto is_needed = [&] {
      const auto within = entry.name().empty() && media_folders_.size() == 1 ? ItemId{} : entry.id;
      return entry.is_folder() ? needed.contains(within) || holds_unscanned(within)
                               : store_.is_unavailable(slot);
    };
    if (!is_ours(folder) || !(is_seen(store_.place_id(slot)) || is_needed() ||
                              is_unreadable(folder, store_.path(slot)))) {
      outcome.events.push_back(ItemRemoved{entry.id});
      outcome.removed += entry.is_media() ? 1U : 0U;
      continue;
    }
    const auto parent = parent_of(folder, store_.path(slot));
    if (!entry.is_playlist()) {
      needed.insert(parent);
    }
    if (parent != entry.parent) {  // One media folder became several, or the reverse.
      auto moved = store_.entry(slot);
      moved.item.parent = parent;
      outcome.events.push_back(ItemChanged{std::move(moved)});
    }
  }
  for (const auto& [id, file] : store_.rejected()) {
    if (!is_ours(file.folder) ||
        (is_rejected_in(scope, file) && !is_seen(item_id_of(file.folder, file.path)) &&
         !is_unreadable(file.folder, file.path))) {
      outcome.events.push_back(ItemRemoved{id});
    }
  }
  return outcome;
}

std::set<ItemId> CatalogueMachine::drop_settled(
    std::vector<Slot>& slots, const std::function<bool(const ItemId&)>& is_seen) const {
  std::vector<ItemId> parents;
  const StoredEntry* last = nullptr;
  bool is_in_place = false;
  std::erase_if(slots, [&](Slot slot) {
    const auto& entry = store_.at(slot);
    if (entry.name().empty() || entry.is_playlist() || !is_seen(store_.place_id(slot))) {
      return false;
    }
    // Neighbours mostly share their directory.
    if (last == nullptr || std::tie(last->folder, last->directory, last->parent) !=
                               std::tie(entry.folder, entry.directory, entry.parent)) {
      const auto& folder = store_.text(entry.folder);
      is_in_place = is_ours(folder) && parent_of(folder, store_.path(slot)) == entry.parent;
      if (is_in_place) {
        parents.push_back(entry.parent);
      }
      last = &entry;
    }
    return is_in_place;
  });
  const auto is_doubtful = [&](Slot slot) {
    return store_.at(slot).is_folder() && !is_seen(store_.place_id(slot));
  };
  return std::ranges::any_of(slots, is_doubtful) ? std::set(parents.begin(), parents.end())
                                                 : std::set<ItemId>();
}

void CatalogueMachine::decide_on(const FileProbed& probed, WallTime now,
                                 ScanOutcome& outcome) const {
  if (!is_ours(probed.file.folder)) {
    return;
  }
  const auto id =
      probed.item.id.is_zero() ? id_at(probed.file.folder, probed.file.path) : probed.item.id;
  auto entry = entry_of(probed, id, now);
  const std::uint64_t one = probed.file.is_folder ? 0 : 1;
  const auto found = store_.find(id);
  if (found == no_slot) {
    outcome.events.push_back(ItemAdded{std::move(entry)});
    outcome.added += one;
  } else if (!probed.moved_from.is_zero() || store_.entry(found) != entry) {
    outcome.events.push_back(ItemChanged{std::move(entry)});
    outcome.changed += one;
  }
}

void CatalogueMachine::decide_on(const FileBroken& broken, ScanOutcome& outcome) const {
  if (!is_ours(broken.file.folder)) {
    return;
  }
  const auto& file = broken.file;
  if (const auto slot = store_.find(file.folder, file.path); slot != no_slot) {
    outcome.events.push_back(ItemRemoved{store_.at(slot).id});
    ++outcome.removed;
  }
  FileRejected rejected{rejection_id(file.folder, file.path),
                        file.size,
                        file.mtime_ns,
                        file.inode,
                        file.folder,
                        file.path,
                        file.disk.ctime_ns,
                        broken.probe_version,
                        broken.hidden_stamp};
  const auto known = store_.rejected().find(rejected.item);
  if (known == store_.rejected().end() || known->second != rejected) {
    outcome.events.push_back(std::move(rejected));
  }
}

void CatalogueMachine::decide_on(const CoverSeen& cover, ScanOutcome& outcome) const {
  const auto known = find(cover.item);
  const bool embedded = known && has_embedded_art(*known);
  if (!known || embedded || known->art_path == cover.art_path) {
    return;
  }
  auto entry = *known;
  entry.art_path = cover.art_path;
  entry.item.art_extension = cover.art_extension;
  outcome.events.push_back(ItemChanged{std::move(entry)});
  ++outcome.changed;
}

CatalogueEntry CatalogueMachine::entry_of(const FileProbed& probed, const ItemId& id,
                                          WallTime now) const {
  const auto& file = probed.file;
  CatalogueEntry entry{probed.item,
                       file.folder,
                       file.path,
                       0,
                       0,
                       probed.art_path,
                       probed.keywords,
                       probed.subtitle_paths,
                       probed.playlist,
                       probed.probe_version,
                       file.fingerprint,
                       file.disk,
                       probed.sound,
                       probed.proof};
  if (probed.moved_from.is_zero()) {
    take_cue_tracks(probed.cue, entry);
  } else {
    entry.cue = probed.cue;
  }
  entry.series = probed.series;
  const auto alive = find(id);
  if (alive) {
    keep_former_series(*alive, entry);
  }
  entry.item.id = id;
  entry.item.parent = parent_of(file.folder, file.path);
  if (file.is_folder) {  // Its size and mtime follow its content, which has entries of its own.
    entry.item.kind = ItemKind::container;
    entry.item.size = 0;
    entry.item.version = {};
  } else {
    entry.item.size = file.size;
    entry.mtime_ns = file.mtime_ns;
    entry.inode = file.inode;
    entry.item.version = next_version(alive, entry, file.was_written);
  }
  const auto gone = store_.gone().find(id);
  entry.item.added_at_ms = alive                         ? alive->item.added_at_ms
                           : gone != store_.gone().end() ? gone->second.added_at_ms
                                                         : now.time_since_epoch().count();
  return entry;
}

bool CatalogueMachine::is_ours(const std::string& folder) const {
  return std::ranges::find(media_folders_, folder) != media_folders_.end();
}

ItemId CatalogueMachine::parent_of(const std::string& folder, const std::string& path) const {
  const auto above = split_path(path).first;
  const bool is_alone = media_folders_.size() == 1;
  if (path.empty()) {
    return is_alone ? lone_folder_parent : ItemId{};
  }
  return above.empty() && is_alone ? ItemId{} : id_at(folder, above);
}

ItemId CatalogueMachine::id_at(std::string_view folder, std::string_view path) const {
  const auto slot = store_.find(folder, path);
  return slot == no_slot ? item_id_of(folder, path) : store_.at(slot).id;
}

// ---- apply ----

void CatalogueMachine::apply(const CatalogueEvent& event) {
  std::visit([&](const auto& body) { apply_one(body); }, event);
}

void CatalogueMachine::put(const CatalogueEntry& entry) {
  put_with_cue_tracks(store_, entry);
  forget_gone(entry.item.id);
  if (!store_.rejected().empty()) {
    store_.erase_rejected(entry.item.id);  // As earlier versions named it.
    store_.erase_rejected(rejection_id(entry.folder, entry.path));
  }
}

void CatalogueMachine::apply_one(const ItemRemoved& event) {
  if (const auto slot = store_.find(event.item); slot != no_slot) {
    remember_gone({event.item, store_.at(slot).added_at_ms, trace_of(store_, slot),
                   recording_hash(store_, slot)});
    erase_with_cue_tracks(store_, slot);
  }
  store_.erase_rejected(event.item);
}

void CatalogueMachine::apply_one(const FileRejected& event) {
  store_.put_rejected(event);
}

void CatalogueMachine::remember_gone(const GoneItem& gone) {
  forget_gone(gone.item);
  store_.put_gone(gone);
  gone_by_date_.insert(forgetting_order(gone));
  if (gone_by_date_.size() > gone_max) {
    forget_gone(std::get<ItemId>(*gone_by_date_.begin()));
  }
}

void CatalogueMachine::forget_gone(ItemId item) {
  if (const auto gone = store_.gone().find(item); gone != store_.gone().end()) {
    gone_by_date_.erase(forgetting_order(gone->second));
    store_.erase_gone(gone->first);
  }
}

// ---- state ----

CatalogueSnapshot CatalogueMachine::snapshot() const {
  CatalogueSnapshot snapshot;
  for (const auto slot : store_.slots()) {
    if (!store_.at(slot).is_cue_track()) {
      snapshot.entries.push_back(store_.entry(slot));
    }
  }
  std::ranges::sort(snapshot.entries, {}, [](const auto& entry) { return entry.item.id; });
  for (const auto& [id, gone] : store_.gone()) {
    snapshot.gone.push_back(gone);
  }
  for (const auto& [id, rejected] : store_.rejected()) {
    snapshot.rejected.push_back(rejected);
  }
  return snapshot;
}

void CatalogueMachine::take_store(CatalogueStore store) {
  store_ = std::move(store);
  for (const auto& [id, gone] : store_.gone()) {
    gone_by_date_.insert(forgetting_order(gone));
  }
}

void CatalogueMachine::restore(const CatalogueSnapshot& snapshot) {
  for (const auto& entry : snapshot.entries) {
    put_with_cue_tracks(store_, entry);
  }
  for (const auto& gone : snapshot.gone) {
    remember_gone(gone);
  }
  for (const auto& rejected : snapshot.rejected) {
    store_.put_rejected(rejected);
  }
}

std::optional<CatalogueEntry> CatalogueMachine::find(const ItemId& id) const {
  const auto slot = store_.find(id);
  return slot == no_slot ? std::nullopt : std::optional(store_.entry(slot));
}

Result<CatalogueEntry> CatalogueMachine::look_up(const ItemId& id) const {
  if (auto entry = find(id)) {
    return std::move(*entry);
  }
  if (store_.gone().contains(id)) {
    return Error{ErrorCode::item_gone, "the file of item " + to_text(id) + " is not there"};
  }
  return Error{ErrorCode::item_unknown, "no item " + to_text(id)};
}

std::vector<Slot> CatalogueMachine::slots_in(const ScanScope& scope) const {
  auto slots = scope.is_whole() ? store_.slots() : std::vector<Slot>();
  if (!scope.is_whole()) {
    for (const auto& path : scope.paths) {
      const auto inside = store_.below(path);
      slots.insert(slots.end(), inside.begin(), inside.end());
      for (const auto& folder : scope.folder.empty() ? media_folders_ : std::vector{scope.folder}) {
        for (std::string_view above = path; !above.empty(); above = split_path(above).first) {
          slots.push_back(store_.find(folder, above));
        }
        slots.push_back(store_.find(folder, ""));
      }
    }
    std::sort(slots.begin(), slots.end());
    slots.erase(std::unique(slots.begin(), slots.end()), slots.end());
  }
  std::erase_if(slots, [&](Slot slot) {
    return slot == no_slot || store_.at(slot).is_cue_track() ||
           (!scope.folder.empty() && scope.folder != store_.text(store_.at(slot).folder));
  });
  return slots;
}

std::vector<std::pair<ItemId, KnownFile>> CatalogueMachine::known(const ScanScope& scope) const {
  const auto slots = slots_in(scope);
  std::vector<std::pair<ItemId, KnownFile>> known;
  known.reserve(slots.size() + store_.rejected().size());
  for (const auto slot : slots) {
    const auto& entry = store_.at(slot);
    known.emplace_back(
        store_.place_id(slot),
        KnownFile{entry.size, entry.mtime_ns, entry.inode, entry.disk, entry.id,
                  paths_hash({&store_.text(entry.art_path), 1}),
                  entry.lists ? paths_hash(entry.lists->subtitle_paths) : 0,
                  is_surely_misread(store_, slot) ? 0 : entry.probe_version,
                  entry.art_extension != TextId::empty && entry.art_path == TextId::empty, false,
                  entry.kind == ItemKind::video, entry.fingerprint, entry.proof != 0, false,
                  is_annotated(store_, slot)});
  }
  for (const auto& [id, file] : store_.rejected()) {
    if (is_rejected_in(scope, file)) {
      known.emplace_back(
          item_id_of(file.folder, file.path),
          KnownFile{.size = file.size,
                    .mtime_ns = file.mtime_ns,
                    .inode = file.inode,
                    .disk = {.ctime_ns = file.ctime_ns, .sidecars = file.hidden_stamp},
                    .probe_version = file.probe_version,
                    .rejected = true});
    }
  }
  sort_by_place(known);
  return known;
}

}  // namespace hearth::home
