#include "actors/library/lists/link_contents.hpp"

#include "actors/library/lists/library_lists.hpp"
#include "actors/library/lists/series_progress.hpp"
#include "actors/library/works/recording.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace hearth::home {

namespace {

/// The ids of folders and of an account's playlists are never given again.
bool is_known_by_id(Ref ref, const LibraryItems& items) {
  return items.is_folder(ref) || (!ref.is_entry() && !ref.is_group());
}

/// A track of a disc image has the content of the image.
ContentMark mark_of_file(const CatalogueStore& store, Slot slot) {
  const auto& entry = store.at(slot);
  const auto& file =
      entry.is_cue_track() ? store.at(store.find(entry.lists->cue->cut.image)) : entry;
  return {file.fingerprint, file.sound};
}

/// With all versions of episodes. A playlist file counts together with its entries, so that it can
/// be edited.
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

/// The folder that a link needs for this file. A scan may not have listed it yet.
const StoredFields& folder_for_link(const CatalogueStore& store, Slot file) {
  const auto& entry = store.at(file);
  const auto folder = store.find(store.text(entry.folder), filing_folder(store, entry));
  return folder == no_slot ? entry : store.at(folder);
}

bool is_in_contents(const Grant& link, const CatalogueStore& store, Slot file) {
  const auto own = mark_of_file(store, file);
  return own.fingerprint != 0 &&
         std::ranges::any_of(link.contents, [&own](const ContentMark& each) {
           return own.fingerprint == each.fingerprint ||
                  (own.sound != 0 && own.sound == each.sound);
         });
}

/// A link without contents is new, or an earlier version has stored it.
bool fits_link(const std::vector<Slot>& files, const Grant& link, const CatalogueStore& store) {
  return link.contents.empty() ||
         std::ranges::any_of(files, [&](Slot file) { return is_in_contents(link, store, file); });
}

/// Whether these files are the link's own and no others, as far as its sample can tell.
bool are_all_sampled(const std::vector<Slot>& files, const Grant& link,
                     const CatalogueStore& store) {
  const bool is_sample = link.contents.size() == link_contents_max;
  return fits_link(files, link, store) && std::ranges::all_of(files, [&](Slot file) {
           return is_in_contents(link, store, file) ||
                  (is_sample && mark_of_file(store, file) > link.contents.back());
         });
}

void give_folders(const std::vector<Slot>& files, const CatalogueStore& store, Grant& link) {
  std::set<ItemId> folders(link.reach.folders.begin(), link.reach.folders.end());
  for (auto at = files.begin(); at != files.end() && folders.size() < link_folders_max; ++at) {
    folders.insert(folder_for_link(store, *at).id);
  }
  link.reach.folders.assign(folders.begin(), folders.end());
}

/// The lowest fingerprints are a fair sample, and one that seldom changes.
void sample_contents(const std::vector<Slot>& files, const CatalogueStore& store, Grant& link) {
  std::set<ContentMark> marks;
  for (const auto file : files) {
    if (store.at(file).fingerprint != 0) {
      marks.insert(mark_of_file(store, file));
    }
  }
  link.contents.assign(marks.begin(), marks.end());
  link.contents.resize(std::min(marks.size(), link_contents_max));
}

/// Releases before 0.6 did not store what a link was given. An album or a series gets the folders
/// that held its files when the link was made.
Grant with_known_reach(Grant link, const LibraryItems& items) {
  const auto& store = items.store();
  const auto ref = std::exchange(link.reach.is_known, true) ? std::nullopt : items.find(link.item);
  auto files = ref && ref->is_group() ? files_below(*ref, items) : std::vector<Slot>();
  if (files.empty() || !fits_link(files, link, store)) {
    return link;
  }
  link.reach.is_series = items.groups().at(ref->slot()).collection == Collection::series;
  std::erase_if(files, [&](Slot file) {
    // An episode has taken the date of its namesake, so only its folder tells.
    const auto& entry = store.at(file);
    const bool is_in_new_folder = entry.kind == ItemKind::video &&
                                  folder_for_link(store, file).added_at_ms > link.created_at_ms;
    return is_in_new_folder || entry.added_at_ms > link.created_at_ms;
  });
  give_folders(files, store, link);
  sample_contents(files, store, link);
  link.contents.resize(std::max<std::size_t>(link.contents.size(), 1));  // Zero matches nothing.
  return link;
}

/// The media files in the link's folders.
std::vector<Slot> files_in_reach(const Grant& link, const CatalogueStore& store) {
  std::vector<Slot> files;
  for (const auto& id : link.reach.folders) {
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

/// Points a link whose file is gone at a better copy in its place.
void follow_upgrade(Grant& link, const LibraryItems& items) {
  const auto& store = items.store();
  const auto& work = link.reach.work;
  auto candidates = files_in_reach(link, store);
  for (const auto& card : items.index().cards().cards_of(work)) {
    for (const auto& version : card) {
      candidates.push_back(version.front());
    }
  }
  const auto found = std::ranges::find_if(candidates, [&](Slot file) {
    const auto other = linked_work(store, file);
    const bool is_whole = work.part == 0 || (work.part == 1 && link.has_all_parts);
    return is_upgrade(work, other) && other.first == work.first && other.last == work.last &&
           (is_whole ? other.part <= 1 : other.part == work.part);
  });
  if (found != candidates.end()) {
    link.item = store.at(*found).id;
    link.extension = store.text(store.at(*found).extension);
    link.has_all_parts = link.has_all_parts || film_facts(store.at(*found)).part > work.part;
    link.contents.clear();
  }
}

/// Points a link whose album, series or season is gone at the one that has just the same files.
void follow_renaming(Grant& link, const LibraryItems& items) {
  std::map<ItemId, std::vector<Slot>> by_group;
  for (const auto file : files_in_reach(link, items.store())) {
    by_group[linked_group(link, file, items)].push_back(file);
  }
  for (const auto& [group, files] : by_group) {
    if (!group.is_zero() && are_all_sampled(files, link, items.store())) {
      link.item = group;
    }
  }
}

/// An album or a series that has left all the link's folders takes the link along, but only into
/// folders that hold nothing else of it.
void follow_move(Grant& link, const std::vector<Slot>& files, const CatalogueStore& store) {
  std::map<ItemId, std::vector<Slot>> by_folder;
  for (const auto file : files) {
    by_folder[folder_for_link(store, file).id].push_back(file);
  }
  if (std::ranges::none_of(link.reach.folders,
                           [&](const ItemId& id) { return by_folder.contains(id); })) {
    for (const auto& [folder, held] : by_folder) {
      if (are_all_sampled(held, link, store)) {
        give_folders(held, store, link);
      }
    }
  }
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
  LinkedFiles files;
  for (const auto file : files_below(*ref, items)) {
    const bool is_given =
        std::ranges::binary_search(known.reach.folders, folder_for_link(store, file).id) ||
        (store.at(file).kind == ItemKind::audio && is_in_contents(known, store, file));
    (is_given ? files.given : files.withheld).push_back(file);
  }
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

Grant approved_link(Grant link, const LibraryItems& items) {
  auto& reach = link.reach;
  reach.is_known = reach.is_approved = true;
  reach.personal_revision = items.view().personal().revision();
  reach.files_revision = items.view().followed_files().revision();
  if (const auto ref = items.find(link.item); ref && ref->is_group()) {
    give_folders(files_below(*ref, items), items.store(), link);
  }
  return followed_link(std::move(link), items);
}

Grant followed_link(Grant link, const LibraryItems& items) {
  const auto& store = items.store();
  link = with_known_reach(std::move(link), items);
  // After a restore, revisions that the owner has approved come a second time.
  link.reach.personal_revision =
      std::min(link.reach.personal_revision, items.view().personal().revision());
  link.reach.files_revision =
      std::min(link.reach.files_revision, items.view().followed_files().revision());
  auto ref = items.find(link.item);
  if (!ref && link.contents.empty()) {
    // A deleted file has left its fingerprint. Otherwise nothing will ever match.
    const auto gone = store.gone().find(link.item);
    link.contents = {{gone == store.gone().end() ? 0 : gone->second.trace.content, 0}};
  }
  if (!ref || files_of_link(link, items).is_another_item) {
    if (link.reach.work.name != 0) {
      follow_upgrade(link, items);
    } else {
      follow_renaming(link, items);
    }
    ref = items.find(link.item);
  }
  if (ref && ref->is_group()) {
    link.reach.is_series = items.groups().at(ref->slot()).collection == Collection::series;
    follow_move(link, files_below(*ref, items), store);
  }
  const auto files = files_of_link(link, items);
  if (!ref || is_known_by_id(*ref, items) || files.is_another_item) {
    return link;
  }
  sample_contents(ref->is_group() ? files.given : files_below(*ref, items), store, link);
  if (items.is_media(*ref)) {
    link.reach.work = linked_work(store, ref->slot());
    link.reach.folders.clear();
    if (link.reach.work.name != 0 && store.at(ref->slot()).kind == ItemKind::audio) {
      give_folders({ref->slot()}, store, link);
    }
  }
  return link;
}

LinkDoubts doubts_about(const Grant& link, const LibraryItems& items) {
  const auto& store = items.store();
  const auto ref = items.find(link.item);
  auto files = files_of_link(link, items);
  LinkDoubts doubts;
  if (ref && ref->is_group()) {
    // The folders of an album's discs are neighbours.
    std::set<ItemId> places;
    for (const auto file : files.given) {
      places.insert(folder_for_link(store, file).parent);
    }
    doubts.is_untraced = !link.reach.is_approved && places.size() > 1;
  } else if (ref && !files.is_another_item && !items.is_media(*ref) && !items.is_folder(*ref)) {
    auto view = items.view();
    view.set_approved({link.reach.personal_revision, link.reach.files_revision});
    std::ranges::set_difference(files_below(*ref, items), files_below(*ref, {view, items.index()}),
                                std::back_inserter(files.withheld));
    doubts.is_untraced =
        !link.reach.is_approved &&
        !(ref->is_entry() ? view.followed_files() : view.personal()).has_all_origins();
  }
  doubts.withheld_count = static_cast<std::uint32_t>(files.withheld.size());
  for (const auto file : files.withheld) {
    doubts.withheld.push_back(store.at(file).id);
  }
  std::ranges::sort(doubts.withheld);
  doubts.withheld.resize(std::min(doubts.withheld.size(), withheld_examples_max));
  return doubts;
}

}  // namespace hearth::home
