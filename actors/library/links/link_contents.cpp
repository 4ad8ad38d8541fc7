#include "actors/library/links/link_contents.hpp"

#include "actors/library/catalogue/merged_items.hpp"
#include "actors/library/entries/film_files.hpp"
#include "actors/library/links/link_offers.hpp"
#include "actors/library/links/merged_groups.hpp"
#include "actors/library/lists/series_progress.hpp"
#include "actors/library/marks/entry_origins.hpp"
#include "actors/library/works/recording.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

namespace hearth::home {

namespace {

/// Whether a share link trusts `ref`'s id alone: a folder, a `View`, or a playlist that is no file.
bool is_known_by_id(Ref ref, const LibraryItems& items) {
  return items.is_folder(ref) || (!ref.is_entry() && !ref.is_group());
}

/// Whether `files` are still what was shared: one matches the link's sampled hashes, if it has any.
bool fits_link(const std::vector<Slot>& files, const Grant& link, const CatalogueStore& store) {
  return link.contents.empty() ||
         std::ranges::any_of(files, [&](Slot file) { return is_sampled(link, store, file); });
}

bool are_all_given(const std::vector<Slot>& files, const Grant& link, const CatalogueStore& store) {
  return std::ranges::all_of(files, [&](Slot file) {
    return is_given(link, store, file) || is_sampled(link, store, file);
  });
}

void give_folders(const std::vector<Slot>& files, const CatalogueStore& store, Grant& link) {
  auto folders = folders_of(link);
  for (auto at = files.begin(); at != files.end() && folders.size() < link_files_max; ++at) {
    folders.insert(folder_for_link(store, *at).id);
  }
  const auto cut = std::ranges::next(folders.begin(), link_folders_max, folders.end());
  link.reach.folders.assign(folders.begin(), cut);
  link.reach.more_folders.assign(cut, folders.end());
}

/// Stores the lowest content hashes: a stable, unbiased sample by which a link recognises `files`.
void sample_contents(const std::vector<Slot>& files, const CatalogueStore& store, Grant& link) {
  std::set<ContentMark> marks;
  for (const auto file : files) {
    if (const auto content = content_of(store, file); content.fingerprint != 0) {
      marks.insert({content.fingerprint, content.sound, content.proof});
    }
  }
  link.contents.assign(marks.begin(), marks.end());
  link.contents.resize(std::min(marks.size(), link_contents_max));
}

/// Releases before 0.6 did not store what a share link may serve. For an album, series or season,
/// this infers the folders that held its files when the link was made.
Grant with_known_reach(Grant link, const LibraryItems& items) {
  const auto& store = items.store();
  const auto ref = std::exchange(link.reach.is_known, true) ? std::nullopt : items.find(link.item);
  auto files = ref && ref->is_group() ? files_below(*ref, items) : std::vector<Slot>();
  if (files.empty() || !fits_link(files, link, store)) {
    return link;
  }
  link.reach.is_series = items.groups().at(ref->slot()).collection == Collection::series;
  std::erase_if(files, [&](Slot file) {
    // Drop the files that were added after the link was made. A new episode may inherit the date
    // added from one of the same name, so the date of a video's folder is checked too.
    const auto& entry = store.at(file);
    const bool is_in_new_folder = entry.kind == ItemKind::video &&
                                  folder_for_link(store, file).added_at_ms > link.created_at_ms;
    return is_in_new_folder || entry.added_at_ms > link.created_at_ms;
  });
  give_folders(files, store, link);
  sample_contents(files, store, link);
  // A share link without content hashes would match any file. A zero hash matches none.
  link.contents.resize(std::max<std::size_t>(link.contents.size(), 1));
  return link;
}

std::vector<Slot> files_in_reach(const Grant& link, const CatalogueStore& store) {
  std::vector<Slot> files;
  for (const auto& id : folders_of(link)) {
    const auto folder = store.find(id);
    for (const auto slot :
         folder == no_slot ? std::vector<Slot>() : store.below(store.path(folder))) {
      if (store.at(slot).is_media() && filing_folder(store, store.at(slot)) == store.path(folder) &&
          store.at(slot).folder == store.at(folder).folder) {
        files.push_back(slot);
      }
    }
  }
  std::ranges::sort(files, {}, [&store](Slot slot) { return store.at(slot).id; });
  return files;
}

void point_at_file(Slot file, const CatalogueStore& store, Grant& link) {
  link.item = store.at(file).id;
  link.extension = store.text(store.at(file).extension);
  link.has_all_parts =
      link.has_all_parts ||
      (link.reach.work.name != 0 && film_facts(store.at(file)).part > link.reach.work.part);
  link.contents.clear();
}

/// Returns the possible better copies of a share link's file, even those that it may not serve.
std::vector<Slot> upgrades_of(const Grant& link, const LibraryItems& items) {
  const auto& work = link.reach.work;
  if (work.name == 0) {
    return {};
  }
  auto candidates = files_in_reach(link, items.store());
  for (const auto& card : items.index().cards().cards_of(work)) {
    for (const auto& version : card) {
      candidates.push_back(version.front());
    }
  }
  std::erase_if(candidates, [&](Slot file) {
    const auto other = linked_work(items.store(), file);
    const bool is_whole = work.part == 0 || (work.part == 1 && link.has_all_parts);
    return !is_upgrade(work, other) || other.first != work.first || other.last != work.last ||
           (is_whole ? other.part > 1 : other.part != work.part);
  });
  return candidates;
}

bool is_lost(const Grant& link, const LibraryItems& items) {
  return !items.find(link.item) || files_of_link(link, items).is_another_item;
}

/// If a share link's file or folder is gone or overwritten, points the link at a substitute, if
/// there is one, for its owner to approve.
Grant with_offered_file(Grant link, const LibraryItems& items) {
  const auto ref = items.find(link.item);
  if (is_lost(link, items)) {
    const auto offered =
        ref && items.is_media(*ref) ? std::vector{ref->slot()} : upgrades_of(link, items);
    if (!offered.empty()) {
      point_at_file(offered.front(), items.store(), link);
    } else if (const auto folder = folder_in_place_of(link.item, items.store());
               folder != no_slot) {
      link.item = items.store().at(folder).id;
    }
  }
  return link;
}

/// Points a share link whose file is lost at a file that it may already serve: a better copy, or
/// the same content under another id after a move or a restore.
void follow_linked_file(Grant& link, const LibraryItems& items, const Arrivals& arrivals) {
  const auto& store = items.store();
  auto candidates = upgrades_of(link, items);
  if (!link.extension.empty() && !link.contents.empty() &&
      (arrivals.has_departed(link.contents[0].fingerprint) || !store.gone().contains(link.item))) {
    const auto moved = arrivals.with_content(link.contents[0]);
    candidates.insert(candidates.begin(), moved.begin(), moved.end());
  }
  const auto found =
      std::ranges::find_if(candidates, [&](Slot file) { return is_given(link, store, file); });
  if (found != candidates.end()) {
    point_at_file(*found, store, link);
  }
}

/// Points a share link whose album, series or season is gone at the one that its folders hold now,
/// provided that the link may already serve all of that one's files in these folders.
void follow_renaming(Grant& link, const LibraryItems& items) {
  std::map<ItemId, std::vector<Slot>> by_group;
  for (const auto file : files_in_reach(link, items.store())) {
    by_group[linked_group(link, file, items)].push_back(file);
  }
  for (auto& [group, files] : by_group) {
    take_other_spellings(files, link, items.store());
    if (!group.is_zero() && are_all_given(files, link, items.store())) {
      link.item = group;
    }
  }
}

/// Lets a share link follow an album or series (`files`) that has left all of the link's folders.
/// The link gains each new folder in which all of these files have content that it already shares.
void follow_move(Grant& link, const std::vector<Slot>& files, const CatalogueStore& store) {
  std::map<ItemId, std::vector<Slot>> by_folder;
  for (const auto file : files) {
    by_folder[folder_for_link(store, file).id].push_back(file);
  }
  if (std::ranges::none_of(folders_of(link),
                           [&](const ItemId& id) { return by_folder.contains(id); })) {
    for (const auto& [folder, held] : by_folder) {
      if (are_all_given(held, link, store)) {
        give_folders(held, store, link);
      }
    }
  }
}

/// Stores in `link` the fingerprints and other evidence by which it recognises its item later.
void describe_item(Ref ref, const LinkedFiles& files, const LibraryItems& items, Grant& link) {
  const auto& store = items.store();
  sample_contents(ref.is_group() ? files.given : files_below(ref, items), store, link);
  if (ref.is_group()) {
    std::set<GivenFile> rows;
    for (const auto file : files.given) {
      rows.insert(content_of(store, file));
    }
    link.reach.files.clear();
    add_rows({rows.begin(), rows.end()}, link.reach);
  } else if (items.is_media(ref)) {
    link.reach.work = linked_work(store, ref.slot());
    link.reach.folders.clear();
    if (link.reach.work.name != 0 && store.at(ref.slot()).kind == ItemKind::audio) {
      give_folders({ref.slot()}, store, link);
    }
  }
}

/// Fills the list of content that a new or pre-0.7 share link may serve: its current files and its
/// playlist's deleted ones. If an entry was replaced by other content without the owner's approval,
/// a photo is left out, and any other file is kept but makes the link ask for the owner's review.
void give_first_files(Ref ref, const LinkUpdates& with, Grant& link) {
  const auto& store = with.items.store();
  const auto& view = with.items.view();
  const auto& data = ref.is_entry() ? view.followed_files() : view.personal();
  const auto revision = ref.is_entry() ? link.reach.files_revision : link.reach.personal_revision;
  const auto stored = data.playlists().find(link.item);
  const auto playlist = stored == data.playlists().end() ? Playlist{} : stored->second;
  auto files = files_shown(ref, link, with.items);
  std::vector<Slot> missing;
  for (std::size_t at = 0; at < playlist.items.size(); ++at) {
    const auto origin = origin_at(playlist, at);
    const auto chosen = origin == EntryOrigin{} ? playlist.items[at] : origin.former;
    const auto former = store.find(chosen) == no_slot ? with.known.find(chosen) : no_slot;
    if (former == no_slot || with.known.at(former).fingerprint == 0) {
      continue;
    }
    missing.push_back(former);
    const auto heir = store.find(playlist.items[at]);
    const auto* move = data.successions().find(chosen);
    if (heir == no_slot || origin.guessed_at != 0 ||
        (move != nullptr ? move->revision <= revision : link.reach.is_approved)) {
      continue;
    }
    const auto found = rows_of(store, {heir}, with.salt).front();
    const auto is_copy = [&found](const GivenFile& each) {
      return each.fingerprint == found.fingerprint ||
             (each.sound != 0 && each.sound == found.sound) ||
             (each.successor_key != 0 && each.successor_key == found.successor_key);
    };
    if (std::ranges::any_of(rows_of(with.known, {former}, with.salt), is_copy)) {
      continue;
    }
    // The replacement of a film may be a better copy, but a different photo never is.
    if (store.at(heir).kind == ItemKind::image) {
      std::erase(files, heir);
    } else {
      link.reach.has_earlier_heirs = true;
    }
  }
  add_rows(rows_of(with.known, missing, with.salt), link.reach);
  give_files(store, files, with.salt, true, link.reach);
}

/// Fills a share link's list of allowed files once. Releases before 0.7 stored only a few hashes.
Grant with_known_files(Grant link, const LinkUpdates& with) {
  if (link.reach.has_files) {
    return link;
  }
  if (const auto ref = with.items.find(link.item); !is_lost(link, with.items)) {
    if (is_closed(*ref, with.items)) {
      give_first_files(*ref, with, link);
    }
  } else if (link.contents.size() == 1 && link.contents[0].fingerprint != 0) {
    link.reach.files = {
        {link.contents[0].sound, link.contents[0].fingerprint, item_hash(link.item)}};
  }
  link.reach.has_files = true;
  return link;
}

}  // namespace

LinkedFiles files_of_link(const Grant& link, const LibraryItems& items) {
  const auto& store = items.store();
  const auto ref = items.find(link.item);
  if (!ref || !ref->is_group()) {
    return {ref && !is_known_by_id(*ref, items) &&
            !fits_link(files_below(*ref, items), link, store)};
  }
  const auto known = with_known_reach(link, items);
  const auto folders = folders_of(known);
  LinkedFiles files;
  for (const auto file : files_of_group(*ref, known, items)) {
    const bool is_in_reach =
        folders.contains(folder_for_link(store, file).id) ||
        (store.at(file).kind == ItemKind::audio && are_all_given({file}, known, store));
    (is_in_reach ? files.given : files.withheld).push_back(file);
    files.has_alias = files.has_alias || items.index().cards().hard_links().is_alias(file);
  }
  std::ranges::copy(take_other_spellings(files.given, known, store),
                    std::back_inserter(files.withheld));
  files.is_another_item = files.given.empty();
  return files;
}

LibraryScope scope_of_given(const LinkedFiles& files, const CatalogueStore& store) {
  std::map<LibraryPlace, std::vector<Slot>> by_folder;
  for (const auto file : files.given) {
    const auto& entry = store.at(file);
    by_folder[{store.text(entry.folder), std::string(filing_folder(store, entry))}].push_back(file);
  }
  std::vector<LibraryPlace> places;
  for (const auto& [place, given] : by_folder) {
    const LibraryScope whole({place});
    if (std::ranges::none_of(files.withheld, [&](Slot file) { return store.is_in(whole, file); })) {
      places.push_back(place);
    }
    for (const auto file : given) {
      places.push_back({place.folder, store.path(file)});
      if (const auto& cover = store.text(store.at(file).art_path); !cover.empty()) {
        places.push_back({place.folder, cover});
      }
    }
  }
  return LibraryScope(std::move(places));
}

ItemId linked_group(const Grant& link, Slot file, const LibraryItems& items) {
  const auto& groups = items.groups();
  const auto group = groups.group_of(items.index().cards().lead_of(file));
  if (group == no_slot || groups.at(group).collection == Collection::month) {
    return {};
  }
  const bool is_series = link.reach.is_series && groups.at(group).collection == Collection::season;
  return groups.at(is_series ? series_holding(groups, group) : group).id;
}

Grant LinkUpdates::approved(Grant link) const {
  link = with_offered_file(std::move(link), items);
  auto& reach = link.reach;
  reach.is_known = reach.is_approved = true;
  reach.personal_revision = items.view().personal().revision();
  reach.files_revision = items.view().followed_files().revision();
  if (const auto ref = items.find(link.item); ref && ref->is_group()) {
    auto files = files_of_group(*ref, link, items);
    give_folders(files, items.store(), link);
    add_rows(rows_of(items.store(), take_other_spellings(files, link, items.store()), salt), reach);
  } else if (ref && reach.has_files && is_closed(*ref, items) && !is_lost(link, items)) {
    std::erase_if(reach.files,
                  [&](const GivenFile& each) { return each.is_spare || items.is_media(*ref); });
    give_files(items.store(), with_companions(files_below(*ref, items), link, items), salt, true,
               reach);
  }
  link = followed(std::move(link), nullptr);
  link.reach.has_earlier_heirs = false;
  return link;
}

Grant LinkUpdates::edited(Grant link, const std::vector<ItemId>& before) const {
  const auto& store = items.store();
  const auto ref = items.find(link.item);
  if (!ref || ref->table() != Ref::Table::playlists || !link.reach.has_files) {
    return link;
  }
  const auto& playlist = items.playlist(*ref);
  const std::multiset<ItemId> earlier(before.begin(), before.end());
  const std::multiset<ItemId> now(playlist.items.begin(), playlist.items.end());
  std::set<std::uint32_t> removed;
  for (const auto& id : before) {
    if (!now.contains(id)) {
      removed.insert(item_hash(id));
    }
  }
  // The files that the link still shows are granted again below, because a remaining entry may have
  // the same content as a removed one, whose record is erased.
  auto files = removed.empty() ? std::vector<Slot>() : files_shown(*ref, link, items);
  std::erase_if(link.reach.files,
                [&](const GivenFile& each) { return removed.contains(each.item); });
  std::vector<Slot> added;
  for (std::size_t at = 0; at < playlist.items.size(); ++at) {
    const auto& id = playlist.items[at];
    if (now.count(id) > earlier.count(id) && origin_at(playlist, at) == EntryOrigin{} &&
        store.find(id) != no_slot) {
      added.push_back(store.find(id));
    }
  }
  std::ranges::copy(with_companions(added, link, items), std::back_inserter(files));
  give_files(store, files, salt, false, link.reach);
  return link;
}

Grant LinkUpdates::followed(Grant link, Arrivals* arrivals) const {
  const auto& store = items.store();
  link.item = survivor_of(link.item, store);
  link = with_known_reach(std::move(link), items);
  // The share link stores the revisions of its owner's data up to which the owner has approved it.
  // Restoring a backup lowers the revisions, so without this cap later changes would seem approved.
  link.reach.personal_revision =
      std::min(link.reach.personal_revision, items.view().personal().revision());
  link.reach.files_revision =
      std::min(link.reach.files_revision, items.view().followed_files().revision());
  if (!items.find(link.item) && link.contents.empty()) {
    // Pin the link to the deleted file's fingerprint, or else to zero, which matches no content.
    const auto gone = store.gone().find(link.item);
    link.contents = {{gone == store.gone().end() ? 0 : gone->second.trace.content, 0}};
  }
  link = with_known_files(std::move(link), *this);
  if (arrivals != nullptr) {
    arrivals->admit(store, salt, link.reach);
  }
  if (link.reach.work.name == 0 && is_lost(link, items)) {
    follow_renaming(link, items);
  }
  if (arrivals != nullptr && is_lost(link, items)) {
    follow_linked_file(link, items, *arrivals);
  }
  const auto ref = items.find(link.item);
  if (ref && ref->is_group()) {
    link.reach.is_series = items.groups().at(ref->slot()).collection == Collection::series;
    follow_move(link, files_of_group(*ref, link, items), store);
  }
  const auto files = files_of_link(link, items);
  if (!ref || files.is_another_item) {
    return link;
  }
  if (!is_known_by_id(*ref, items)) {
    describe_item(*ref, files, items, link);
  }
  if (arrivals != nullptr && is_closed(*ref, items)) {
    // Refresh the share link's records of moved or retagged files, unless their drive is missing.
    auto shown = files_shown(*ref, link, items);
    std::erase_if(shown, [&store](Slot file) { return store.is_unavailable(file); });
    std::erase_if(link.reach.files, [&store](const GivenFile& each) {
      return each.fingerprint == 0 && !store.has_unavailable();
    });
    give_files(store, shown, salt, false, link.reach);
  }
  return link;
}

LinkDoubts doubts_about(const Grant& stored, const LibraryItems& items) {
  const auto& store = items.store();
  const auto link = with_offered_file(stored, items);
  const auto ref = items.find(link.item);
  auto files = files_of_link(link, items);
  LinkDoubts doubts;
  if (ref && ref->is_group()) {
    // An album's disc folders share one parent folder. If a link that its owner has not approved
    // has files under several parents, some of those files may never have been shared.
    std::set<ItemId> places;
    for (const auto file : files.given) {
      places.insert(folder_for_link(store, file).parent);
    }
    doubts.is_untraced = !link.reach.is_approved && places.size() > 1;
  } else if (ref && items.is_folder(*ref) && link.item != stored.item) {
    files.withheld = files_below(*ref, items);
    std::erase_if(files.withheld, [&store](Slot file) { return !store.at(file).is_media(); });
  } else if (ref && !files.is_another_item && !items.is_folder(*ref)) {
    const auto withheld = [&](bool with_covers) {
      auto all = files_below(*ref, items);
      all = is_closed(*ref, items) ? with_companions(all, link, items, with_covers) : all;
      const auto shown =
          is_lost(stored, items) ? std::vector<Slot>() : files_shown(*ref, link, items);
      std::erase_if(all, [&shown](Slot file) { return std::ranges::binary_search(shown, file); });
      return all;
    };
    // List the files that await the link owner's approval. New covers count only if other files do.
    files.withheld = withheld(!withheld(false).empty());
    const auto& data = ref->is_entry() ? items.view().followed_files() : items.view().personal();
    doubts.is_untraced =
        link.reach.has_earlier_heirs ||
        (!link.reach.is_approved && !items.is_media(*ref) && !data.has_all_origins());
  }
  return with_withheld(std::move(doubts), std::move(files.withheld), link.item, store);
}

}  // namespace hearth::home
