#include "actors/library/catalogue_machine.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

namespace hearth::home {

namespace {

std::string_view parent_path(std::string_view path) {
  const auto slash = path.rfind('/');
  return slash == std::string_view::npos ? std::string_view{} : path.substr(0, slash);
}

/// Whether `path` in `folder` or something above it is one of `places`, which are absolute.
bool is_below_any(const std::set<std::string_view>& places, const std::string& folder,
                  const std::string& path) {
  if (places.empty()) {
    return false;
  }
  const auto whole = path.empty() ? folder : folder + '/' + path;
  for (std::string_view place = whole; !place.empty() && place.size() >= folder.size();
       place = parent_path(place)) {
    if (places.contains(place)) {
      return true;
    }
  }
  return false;
}

bool has_embedded_art(const CatalogueEntry& entry) {
  return !entry.item.art_extension.empty() && entry.art_path.empty();
}

bool same_file(const FileSeen& file, const FileRejected& rejected) {
  return file.size == rejected.size && file.mtime_ns == rejected.mtime_ns &&
         file.inode == rejected.inode;
}

}  // namespace

CatalogueMachine::CatalogueMachine(std::vector<std::string> media_folders)
    : media_folders_(std::move(media_folders)) {
  std::ranges::transform(media_folders_, media_folders_.begin(), media_folder_named);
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

ScanOutcome CatalogueMachine::decide(const ScanFinished& finished) const {
  ScanOutcome outcome;
  const auto is_there = [&](const ItemId& id) {
    return std::binary_search(finished.seen.begin(), finished.seen.end(), id);
  };
  const std::set<std::string_view> unreadable(finished.unreadable.begin(),
                                              finished.unreadable.end());
  for (const auto slot : store_.slots()) {
    const auto entry = store_.entry(slot);
    const auto& id = entry.item.id;
    const bool ours = is_ours(entry.folder) && !(entry.path.empty() && media_folders_.size() == 1);
    if (!ours || (!is_there(id) && !is_below_any(unreadable, entry.folder, entry.path))) {
      outcome.events.push_back(ItemRemoved{id});
      outcome.removed += entry.item.kind == ItemKind::container ? 0U : 1U;
    } else if (const auto parent = parent_of(entry.folder, entry.path);
               parent != entry.item.parent) {  // One media folder became several, or the reverse.
      auto moved = entry;
      moved.item.parent = parent;
      outcome.events.push_back(ItemChanged{std::move(moved)});
    }
  }
  for (const auto& [id, rejected] : store_.rejected()) {
    if (unreadable.empty() && !is_there(id)) {  // where it lay is not known
      outcome.events.push_back(ItemRemoved{id});
    }
  }
  return outcome;
}

void CatalogueMachine::decide_on(const FileProbed& probed, WallTime now,
                                 ScanOutcome& outcome) const {
  if (!is_ours(probed.file.folder) || is_hidden(probed.file)) {
    return;
  }
  const auto id = item_id_of(probed.file.folder, probed.file.path);
  auto entry = entry_of(probed, id, now);
  const std::uint64_t one = probed.file.is_folder ? 0 : 1;
  const auto found = find(id);
  if (!found) {
    outcome.events.push_back(ItemAdded{std::move(entry)});
    outcome.added += one;
  } else if (*found != entry) {
    outcome.events.push_back(ItemChanged{std::move(entry)});
    outcome.changed += one;
  }
}

void CatalogueMachine::decide_on(const FileBroken& broken, ScanOutcome& outcome) const {
  if (!is_ours(broken.file.folder)) {
    return;
  }
  const auto id = item_id_of(broken.file.folder, broken.file.path);
  if (store_.find(id) != no_slot) {
    outcome.events.push_back(ItemRemoved{id});
    ++outcome.removed;
  }
  const auto known = store_.rejected().find(id);
  if (known == store_.rejected().end() || !same_file(broken.file, known->second)) {
    outcome.events.push_back(
        FileRejected{id, broken.file.size, broken.file.mtime_ns, broken.file.inode});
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
  CatalogueEntry entry{probed.item, file.folder, file.path, 0, 0, probed.art_path};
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
    entry.item.version = item_version_of(id, file.size, file.mtime_ns, file.inode);
  }
  const auto alive = find(id);
  const auto gone = store_.gone().find(id);
  entry.item.added_at_ms = alive                         ? alive->item.added_at_ms
                           : gone != store_.gone().end() ? gone->second.added_at_ms
                                                         : now.time_since_epoch().count();
  return entry;
}

bool CatalogueMachine::is_ours(const std::string& folder) const {
  return std::ranges::find(media_folders_, folder) != media_folders_.end();
}

bool CatalogueMachine::is_hidden(const FileSeen& file) const {
  return file.path.empty() && media_folders_.size() == 1;
}

ItemId CatalogueMachine::parent_of(const std::string& folder, const std::string& path) const {
  const auto above = parent_path(path);
  if (path.empty() || (above.empty() && media_folders_.size() == 1)) {
    return {};
  }
  return item_id_of(folder, above);
}

// ---- apply ----

void CatalogueMachine::apply(const CatalogueEvent& event) {
  std::visit([&](const auto& body) { apply_one(body); }, event);
}

void CatalogueMachine::apply_one(const ItemAdded& event) {
  store_.put(event.entry);
  forget_gone(event.entry.item.id);
  store_.erase_rejected(event.entry.item.id);
}

void CatalogueMachine::apply_one(const ItemChanged& event) {
  apply_one(ItemAdded{event.entry});
}

void CatalogueMachine::apply_one(const ItemRemoved& event) {
  if (const auto slot = store_.find(event.item); slot != no_slot) {
    remember_gone(event.item, store_.at(slot).added_at_ms);
    store_.erase(event.item);
  }
  store_.erase_rejected(event.item);
}

void CatalogueMachine::apply_one(const FileRejected& event) {
  store_.put_rejected(event);
}

void CatalogueMachine::remember_gone(const ItemId& item, std::int64_t added_at_ms) {
  forget_gone(item);
  store_.put_gone({item, added_at_ms});
  gone_by_date_.emplace(added_at_ms, item);
  if (gone_by_date_.size() > gone_max) {
    forget_gone(gone_by_date_.begin()->second);
  }
}

void CatalogueMachine::forget_gone(const ItemId& item) {
  if (const auto gone = store_.gone().find(item); gone != store_.gone().end()) {
    gone_by_date_.erase({gone->second.added_at_ms, gone->first});
    store_.erase_gone(gone->first);
  }
}

// ---- state ----

CatalogueSnapshot CatalogueMachine::snapshot() const {
  CatalogueSnapshot snapshot;
  for (const auto slot : store_.slots()) {
    snapshot.entries.push_back(store_.entry(slot));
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

void CatalogueMachine::restore(const CatalogueSnapshot& snapshot) {
  for (const auto& entry : snapshot.entries) {
    store_.put(entry);
  }
  for (const auto& gone : snapshot.gone) {
    remember_gone(gone.item, gone.added_at_ms);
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

std::vector<std::pair<ItemId, KnownFile>> CatalogueMachine::known() const {
  std::vector<std::pair<ItemId, KnownFile>> known;
  known.reserve(store_.size() + store_.rejected().size());
  for (const auto slot : store_.slots()) {
    const auto entry = store_.entry(slot);
    const auto& id = entry.item.id;
    known.push_back({id, KnownFile{entry.item.size, entry.mtime_ns, entry.inode, entry.art_path,
                                   has_embedded_art(entry), false}});
  }
  for (const auto& [id, rejected] : store_.rejected()) {
    known.push_back(
        {id, KnownFile{rejected.size, rejected.mtime_ns, rejected.inode, {}, false, true}});
  }
  std::ranges::sort(known, {}, &std::pair<ItemId, KnownFile>::first);
  return known;
}

}  // namespace hearth::home
