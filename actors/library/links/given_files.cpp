#include "actors/library/links/given_files.hpp"

#include "actors/library/entries/cue_tracks.hpp"
#include "actors/library/entries/film_files.hpp"
#include "actors/library/lists/library_lists.hpp"
#include "actors/library/lists/playlist_lists.hpp"
#include "actors/library/lists/whole_film.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/works/film_work.hpp"
#include "actors/library/works/recording.hpp"
#include "messages/base/little_endian.hpp"

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

namespace hearth::home {

namespace {

/// The most new files tracked per scan, to bound memory. Share links need approval for the rest.
constexpr std::size_t arrivals_max = 100'000;
constexpr std::uint32_t episodes_in_file_max = 8;

/// Returns hashes of a film's database ids (such as IMDb), of each episode's series, season and
/// number, or of a song's tags. Another file must share one of them to replace `entry`.
std::vector<std::uint64_t> identities_of(const StoredEntry& entry, const Work& work) {
  std::vector<std::uint64_t> identities;
  if (work.name == 0) {
    return identities;
  }
  if (entry.kind == ItemKind::audio) {
    identities.push_back(stable_hash(work.name, std::max(entry.disc, 1U)));
  } else if (work.season == 0) {
    const auto keys = lookup_keys(work);
    identities.assign(keys.begin() + 1, keys.end());  // Skips the title-and-year key.
    std::erase(identities, 0);
  } else if (work.last != 0) {
    for (std::uint32_t at = 0; at <= std::min(work.last - work.first, episodes_in_file_max); ++at) {
      identities.push_back(stable_hash(work.name, std::int64_t{work.first} + at));
    }
  }
  return identities;
}

/// Whether two durations are close enough for one file to count as a better copy of the other.
bool have_upgrade_lengths(std::uint32_t former_ms, std::uint32_t heir_ms) {
  return is_upgrade(Work{.name = 1, .length_ms = former_ms}, Work{.name = 1, .length_ms = heir_ms});
}

bool is_rival(const LinkReach& reach, const GivenFile& content) {
  return std::ranges::any_of(reach.rivals, [&content](const ContentMark& each) {
    return each.fingerprint == content.fingerprint ||
           (each.sound != 0 && each.sound == content.sound);
  });
}

/// Whether the shared file has moved to another folder or become, say, another episode, so that a
/// new file in its old place is no better copy of it. The stored record `given` may predate that.
bool has_left_its_key(const GivenFile& given, const CatalogueStore& store, std::uint64_t salt) {
  std::vector<Slot> copies;
  for (const auto slot : store.slots()) {
    if (store.at(slot).fingerprint == given.fingerprint && store.at(slot).is_media()) {
      copies.push_back(slot);
    }
  }
  const auto rows = rows_of(store, copies, salt);
  return !rows.empty() &&
         std::ranges::count(rows, given.successor_key, &GivenFile::successor_key) == 0;
}

}  // namespace

std::uint32_t item_hash(const ItemId& id) {
  return get_le<std::uint32_t>(id.bytes.data());
}

GivenFile content_of(const CatalogueStore& store, Slot file) {
  const auto& entry = store.at(image_of(store, file));
  return {.sound = entry.sound,
          .fingerprint = entry.fingerprint,
          .item = item_hash(entry.id),
          .proof = entry.proof};
}

std::vector<GivenFile> rows_of(const CatalogueStore& store, const std::vector<Slot>& files,
                               std::uint64_t salt) {
  std::set<GivenFile> rows;
  for (const auto file : files) {
    const auto& entry = store.at(file);
    const auto work = entry.kind == ItemKind::image ? Work{} : linked_work(store, file);
    const auto identities = identities_of(entry, work);
    const auto folder =
        stable_hash(store.text(entry.directory), stable_hash(store.text(entry.folder), salt));
    auto row = content_of(store, file);
    if (identities.empty()) {
      rows.insert(row);
    }
    row.length_ms = static_cast<std::uint32_t>(work.length_ms);
    for (const auto identity : identities) {
      row.successor_key = stable_hash(folder, static_cast<std::int64_t>(identity));
      rows.insert(row);
    }
  }
  return {rows.begin(), rows.end()};
}

bool holds(const std::vector<GivenFile>& rows, const GivenFile& content) {
  const auto has_bytes = [&](std::uint32_t sound) {
    return std::ranges::binary_search(
        rows, std::pair(sound, content.fingerprint), {},
        [](const GivenFile& each) { return std::pair(each.sound, each.fingerprint); });
  };
  // Rows that earlier releases stored have no audio hash, so a `sound` of zero matches too.
  if (content.fingerprint != 0 && (has_bytes(content.sound) || has_bytes(0))) {
    return true;
  }
  const auto is_same_item = [&content](const GivenFile& each) {
    return each.item == content.item && have_same_data(each, content);
  };
  return std::ranges::binary_search(rows, GivenFile{.item = content.item}, {},
                                    [](const GivenFile& each) {
                                      return GivenFile{each.sound, each.fingerprint, each.item};
                                    }) ||
         ((content.sound != 0 || content.proof != 0) &&
          std::any_of(std::ranges::lower_bound(rows, content.sound, {}, &GivenFile::sound),
                      std::ranges::upper_bound(rows, content.sound, {}, &GivenFile::sound),
                      is_same_item));
}

void add_rows(const std::vector<GivenFile>& rows, LinkReach& reach) {
  auto& files = reach.files;
  std::erase_if(files, [&rows](const GivenFile& each) { return holds(rows, each); });
  files.insert(files.begin(), rows.begin(), rows.end());
  files.resize(std::min(files.size(), link_files_max));
  std::ranges::sort(files);
}

void give_files(const CatalogueStore& store, const std::vector<Slot>& files, std::uint64_t salt,
                bool notes_all_rivals, LinkReach& reach) {
  const auto rows = rows_of(store, files, salt);
  std::set<std::uint64_t> keys;
  for (const auto& row : rows) {
    keys.insert(row.successor_key);
  }
  keys.erase(0);
  for (const auto& row : notes_all_rivals ? std::vector<GivenFile>() : reach.files) {
    keys.erase(row.successor_key);
  }
  add_rows(rows, reach);
  std::set<ItemId> folders;
  for (const auto file : keys.empty() ? std::vector<Slot>() : files) {
    folders.insert(store.at(file).parent);
  }
  std::set<ContentMark> rivals(reach.rivals.begin(), reach.rivals.end());
  for (const auto& folder : folders) {
    auto others = store.children(folder);
    std::erase_if(others, [&](Slot slot) {
      return !store.at(slot).is_media() || holds(reach.files, content_of(store, slot));
    });
    for (const auto& row : rows_of(store, others, salt)) {
      if (keys.contains(row.successor_key) && rivals.size() < link_files_max) {
        rivals.insert({row.fingerprint, row.sound});
      }
    }
  }
  reach.rivals.assign(rivals.begin(), rivals.end());
}

bool is_closed(Ref ref, const LibraryItems& items) {
  if (ref.is_entry()) {
    return !items.is_folder(ref) && !is_smart_file(items.store(), items.store().at(ref.slot()));
  }
  return ref.table() == Ref::Table::playlists && items.playlist(ref).rules.empty();
}

bool is_given(const Grant& link, const CatalogueStore& store, Slot file) {
  return holds(link.reach.files, content_of(store, file));
}

const StoredFields& folder_for_link(const CatalogueStore& store, Slot file) {
  const auto& entry = store.at(file);
  const auto folder = store.find(store.text(entry.folder), filing_folder(store, entry));
  return folder == no_slot ? entry : store.at(folder);
}

bool is_sampled(const Grant& link, const CatalogueStore& store, Slot file) {
  const auto own = content_of(store, file);
  return own.fingerprint != 0 &&
         std::ranges::any_of(link.contents, [&own](const ContentMark& each) {
           return own.fingerprint == each.fingerprint || have_same_data(own, each);
         });
}

std::set<ItemId> folders_of(const Grant& link) {
  std::set<ItemId> folders(link.reach.folders.begin(), link.reach.folders.end());
  folders.insert(link.reach.more_folders.begin(), link.reach.more_folders.end());
  return folders;
}

std::vector<Slot> files_below(Ref root, const LibraryItems& items) {
  std::set<Slot> files;
  for (Refs waiting{root}; !waiting.empty();) {
    const auto ref = waiting.back();
    waiting.pop_back();
    if (ref.is_entry()) {
      files.insert(ref.slot());
      for (const auto& version :
           items.index().cards().versions(root.is_group() ? ref.slot() : no_slot)) {
        files.insert(version.begin(), version.end());
      }
    }
    if (!items.is_media(ref)) {
      const auto list = open_list(items, {ref});
      const auto& members = list.members();
      waiting.insert(waiting.end(), members.begin(), members.end());
    }
  }
  return {files.begin(), files.end()};
}

std::vector<Slot> with_companions(const std::vector<Slot>& files, const Grant& link,
                                  const LibraryItems& items, bool with_covers) {
  const auto& store = items.store();
  std::set<Slot> all;
  for (const auto file : files) {
    const auto& entry = store.at(file);
    all.insert(entry.is_media() ? file : no_slot);
    all.insert(with_covers ? cover_file(store, entry) : no_slot);
    all.insert(entry.kind == ItemKind::image ? motion_of(store, entry) : no_slot);
    if (entry.kind != ItemKind::video) {
      continue;
    }
    const auto& sounds = items.index().cards().sounds_of(file);
    all.insert(sounds.begin(), sounds.end());
    if (const auto parts = version_holding(items, file);
        parts.front() == file && (link.has_all_parts || entry.id != link.item)) {
      all.insert(parts.begin(), parts.end());
    }
  }
  all.erase(no_slot);
  return {all.begin(), all.end()};
}

std::vector<Slot> files_shown(Ref root, const Grant& link, const LibraryItems& items) {
  auto view = items.view();
  view.set_approved(approval_of(link, items));
  auto files = files_below(root, {view, items.index()});
  files = is_closed(root, items) ? with_companions(files, link, items) : files;
  std::erase_if(files, [&view](Slot file) { return !view.gives(file); });
  return files;
}

LinkApproval approval_of(const Grant& link, const LibraryItems& items) {
  LinkApproval approval{link.reach.personal_revision, link.reach.files_revision};
  if (const auto ref = items.find(link.item);
      ref && link.reach.has_files && is_closed(*ref, items)) {
    approval.stamp = items.index().revision();
    for (const auto& row : link.reach.files) {
      approval.stamp += (row.fingerprint | 1U) * (std::uint64_t{row.item} << 1U | 1U) + row.proof;
    }
    const auto rows = std::make_shared<const std::vector<GivenFile>>(link.reach.files);
    approval.gives = [rows, &store = items.store()](Slot file) {
      return holds(*rows, content_of(store, file));
    };
  }
  return approval;
}

void Arrivals::note(const CatalogueEvent& event, const CatalogueStore& store) {
  if (noted_.size() >= arrivals_max || departed_.size() >= 2 * arrivals_max) {
    return;
  }
  const auto* removed = std::get_if<ItemRemoved>(&event);
  const auto* added = std::get_if<ItemAdded>(&event);
  const auto* changed = std::get_if<ItemChanged>(&event);
  if (const auto slot = removed != nullptr ? store.find(removed->item) : no_slot; slot != no_slot) {
    departed_.insert({store.at(slot).fingerprint, store.at(slot).sound, store.at(slot).proof});
    if (store.at(slot).disk.links != 0) {
      unlinked_.emplace(store.at(slot).fingerprint, store.at(slot).inode);
    }
  }
  if (added == nullptr && changed == nullptr) {
    return;
  }
  const auto& entry = added != nullptr ? added->entry : changed->entry;
  Arrival arrival{entry.item.id};
  if (const auto slot = store.find(arrival.id); slot != no_slot) {
    const auto& before = store.at(slot);
    if (before.fingerprint == 0 || before.fingerprint == entry.fingerprint ||
        (before.sound != 0 && have_same_data(before, entry))) {
      return;
    }
    departed_.insert({before.fingerprint, before.sound, before.proof});
    arrival.replaced = before.fingerprint;
  } else if (const auto gone = store.gone().find(arrival.id); gone != store.gone().end()) {
    const auto& trace = gone->second.trace;
    if (trace.content == entry.fingerprint) {
      return;
    }
    arrival.replaced = trace.key == entry.disk.key ? trace.content : 0;
  }
  if (entry.fingerprint != 0) {
    noted_.push_back(arrival);
  }
}

/// Moves the scan's new files from `noted_` into the lookup table `by_key_`. This is deferred until
/// a share link needs it, because most homes have no share links when they scan all their files.
void Arrivals::index(const CatalogueStore& store, std::uint64_t salt) {
  for (auto arrival : std::exchange(noted_, {})) {
    arrival.slot = store.find(arrival.id);
    if (arrival.slot == no_slot || !store.at(arrival.slot).is_media()) {
      continue;
    }
    for (const auto& row : rows_of(store, {arrival.slot}, salt)) {
      arrival.length_ms = row.length_ms;
      for (const auto key :
           std::set<std::uint64_t>{row.fingerprint, row.sound, row.proof, row.successor_key}) {
        by_key_.emplace(key, arrival);
      }
    }
  }
  const auto unlinked = std::exchange(unlinked_, {});
  for (const auto slot : unlinked.empty() ? std::vector<Slot>() : store.slots()) {
    const auto found = unlinked.find(store.at(slot).fingerprint);
    if (found != unlinked.end() && found->second == store.at(slot).inode) {
      other_names_.emplace(found->first, slot);
    }
  }
  by_key_.erase(0);  // Zero means that a key is unknown.
}

/// Whether just one file, present or removed, has had this content hash. Zero (unknown) passes too.
bool Arrivals::is_first_of(std::uint64_t content, const CatalogueStore& store) {
  if (!counts_) {
    counts_.emplace();
    const auto count = [this](std::uint64_t each) {
      if (by_key_.contains(each)) {
        ++(*counts_)[each];
      }
    };
    for (const auto slot : store.slots()) {
      if (!store.at(slot).is_cue_track()) {
        const auto& entry = store.at(slot);
        count(entry.fingerprint);
        count(entry.sound);
        count(entry.proof == entry.sound ? 0 : entry.proof);
      }
    }
    for (const auto& [id, gone] : store.gone()) {
      count(gone.trace.content);
    }
  }
  return content == 0 || ((*counts_)[content] == 1 && !departed_.contains(content));
}

void Arrivals::admit(const CatalogueStore& store, std::uint64_t salt, LinkReach& reach) {
  index(store, salt);
  std::vector<Slot> admitted;
  const auto consider = [&](const GivenFile& given, const Arrival& arrival, bool has_its_key) {
    const auto found = content_of(store, arrival.slot);
    const bool is_retagged = given.sound != 0 && have_same_data(given, found);
    // The audio hash `sound` covers only part of a song, so songs that end in silence can share it.
    // If it equals that of the shared file, the stronger hash `proof` identifies the recording.
    const auto recording =
        found.sound == given.sound && found.sound != 0 ? found.proof : found.sound;
    // A file that overwrote another joins the share link only if it overwrote the shared content.
    if ((arrival.replaced == 0 || arrival.replaced == given.fingerprint) &&
        have_upgrade_lengths(given.length_ms, arrival.length_ms) && !holds(reach.files, found) &&
        !is_rival(reach, found) && is_first_of(found.fingerprint, store) &&
        (is_retagged || (has_its_key && is_first_of(recording, store) &&
                         (given.fingerprint == 0 || !has_left_its_key(given, store, salt))))) {
      admitted.push_back(arrival.slot);
    }
  };
  for (const auto& given : reach.files) {
    const std::uint64_t moved_sound = has_departed(given.fingerprint) ? given.sound : 0;
    for (const auto key : {given.successor_key, moved_sound}) {
      for (auto [at, end] = by_key_.equal_range(key); at != end; ++at) {
        consider(given, at->second, key == given.successor_key);
      }
    }
  }
  auto rows = rows_of(store, admitted, salt);
  for (auto& row : rows) {
    row.is_spare = true;
  }
  if (reach.files.size() + rows.size() <= link_files_max) {
    add_rows(rows, reach);
  }
}

std::vector<Slot> Arrivals::with_content(const ContentMark& mark) const {
  std::vector<Slot> found;
  for (const auto key : {mark.fingerprint, std::uint64_t{mark.sound}}) {
    for (auto [at, end] = by_key_.equal_range(key); at != end; ++at) {
      found.push_back(at->second.slot);
    }
  }
  for (auto [at, end] = other_names_.equal_range(mark.fingerprint); at != end; ++at) {
    found.push_back(at->second);
  }
  std::ranges::sort(found);  // The result must not depend on the hash table's order.
  return found;
}

}  // namespace hearth::home
