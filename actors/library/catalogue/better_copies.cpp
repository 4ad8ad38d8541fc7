#include "actors/library/catalogue/better_copies.hpp"

#include "actors/library/catalogue/move_tracker.hpp"
#include "actors/library/entries/item_trace.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/works/film_work.hpp"
#include "actors/library/works/recording.hpp"

#include <algorithm>
#include <unordered_map>

namespace hearth::home {

namespace {

bool has_copies(const StoredEntry& entry) {
  return entry.is_media() && entry.kind != ItemKind::image && !entry.is_cue_track();
}

}  // namespace

std::int64_t first_scan_of(const std::string& folder, const CatalogueStore& store) {
  auto first = not_scanned_yet;
  for (Slot slot = 0; slot < store.slot_count(); ++slot) {
    if (const auto& entry = store.at(slot);
        store.is_used(slot) && entry.is_folder() && store.text(entry.folder) == folder) {
      first = std::min(first, entry.added_at_ms);
    }
  }
  return first == not_scanned_yet ? 0 : first;
}

WallTime time_added(const FileSeen& file, std::int64_t first_scan_ms, WallTime now) {
  const auto changed_ms = file.disk.ctime_ns / 1'000'000;
  const bool was_there =
      first_scan_ms == not_scanned_yet || (changed_ms > 0 && changed_ms < first_scan_ms);
  const WallTime modified{Millis(file.mtime_ns / 1'000'000)};
  return was_there && !file.is_folder && modified > WallTime() ? std::min(modified, now) : now;
}

std::uint64_t recording_hash(const CatalogueStore& store, Slot slot) {
  if (!store.is_used(slot) || !has_copies(store.at(slot))) {
    return 0;
  }
  const auto& entry = store.at(slot);
  // Hash the folder too: a user may never have seen a copy in another folder, so it must not match.
  const auto place =
      stable_hash(store.text(entry.directory), stable_hash(store.text(entry.folder)));
  if (const auto work = work_of(store, LibraryScope::all(), entry); work.name != 0) {
    return stable_hash(stable_hash(work.name ^ place, work.first), work.last);
  }
  const Recording file(store, slot);
  return stable_hash(
      file.is_tagged() ? file.title + '\n' + file.artist + '\n' + file.album : file.stem,
      place + static_cast<std::uint64_t>(file.kind));
}

std::vector<Slot> later_copies(const CatalogueStore& store, const std::vector<Slot>& deleted) {
  // The earliest added date of the deleted files, by track number and rough duration.
  std::unordered_map<std::uint64_t, std::int64_t> dates;
  const auto shape = [](const StoredEntry& entry, std::uint64_t shift) {
    const std::uint64_t step_s = entry.kind == ItemKind::video ? 300 : 5;
    return std::uint64_t{entry.track} << 32U | ((entry.duration_ms / 1000 / step_s) + shift);
  };
  for (const auto slot : deleted) {
    for (std::uint64_t shift = 0; shift < 3 && has_copies(store.at(slot)); ++shift) {
      const auto added_ms = store.at(slot).added_at_ms;
      auto& date = dates.try_emplace(shape(store.at(slot), shift), added_ms).first->second;
      date = std::min(date, added_ms);
    }
  }
  std::vector<Slot> copies;
  for (Slot slot = 0; slot < store.slot_count() && !dates.empty(); ++slot) {
    const auto& entry = store.at(slot);
    if (const auto found = dates.find(shape(entry, 1));
        found != dates.end() && found->second < entry.added_at_ms) {
      copies.push_back(slot);
    }
  }
  return copies;
}

std::vector<CatalogueEntry> backdated_copies(const CatalogueStore& store,
                                             const std::vector<Slot>& files,
                                             const MoveTracker& moves) {
  std::unordered_map<std::uint64_t, std::int64_t> dates;
  for (auto at = store.gone().begin(); at != store.gone().end() && !files.empty(); ++at) {
    if (const auto& gone = at->second; gone.recording != 0 && !moves.has_arrived(gone.trace.key)) {
      auto& date = dates.try_emplace(gone.recording, gone.added_at_ms).first->second;
      date = std::min(date, gone.added_at_ms);
    }
  }
  std::vector<CatalogueEntry> copies;
  for (const auto slot : dates.empty() ? std::vector<Slot>() : files) {
    const auto found = dates.find(recording_hash(store, slot));
    if (found != dates.end() && found->second < store.at(slot).added_at_ms) {
      copies.emplace_back(store.entry(slot)).item.added_at_ms = found->second;
    }
  }
  return copies;
}

}  // namespace hearth::home
