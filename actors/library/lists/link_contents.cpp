#include "actors/library/lists/link_contents.hpp"

#include "actors/library/lists/library_lists.hpp"

#include <algorithm>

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

/// A playlist file counts together with its entries, so that it can be edited.
std::vector<ContentMark> marks_below(Ref root, const LibraryItems& items) {
  std::vector<ContentMark> marks;
  for (Refs waiting{root}; !waiting.empty();) {
    const auto ref = waiting.back();
    waiting.pop_back();
    if (ref.is_entry() && items.store().at(ref.slot()).fingerprint != 0) {
      marks.push_back(mark_of_file(items.store(), ref.slot()));
    }
    if (ref.is_entry() && root.is_group()) {  // The link may be older than the episode's card.
      for (const auto& version : items.index().cards().versions(ref.slot())) {
        marks.push_back(mark_of_file(items.store(), version.front()));
      }
    }
    if (!items.is_media(ref)) {
      const auto list = open_list(items, {ref});
      const auto& members = list.members();
      waiting.insert(waiting.end(), members.begin(), members.end());
    }
  }
  return marks;
}

bool is_same_content(const ContentMark& one, const ContentMark& other) {
  return one.fingerprint == other.fingerprint || (one.sound != 0 && one.sound == other.sound);
}

/// A link without contents is new, or an earlier version has stored it.
bool fits_link(const std::vector<ContentMark>& marks, const Grant& link) {
  return link.contents.empty() ||
         std::ranges::find_first_of(marks, link.contents, is_same_content) != marks.end();
}

}  // namespace

bool names_another_item(const Grant& link, const LibraryItems& items) {
  const auto ref = items.find(link.item);
  return ref && !is_known_by_id(*ref, items) && !fits_link(marks_below(*ref, items), link);
}

std::vector<ContentMark> contents_to_store(const Grant& link, const LibraryItems& items) {
  const auto ref = items.find(link.item);
  if (!ref && link.contents.empty()) {
    // A deleted file has left its fingerprint. Otherwise nothing will ever match.
    const auto gone = items.store().gone().find(link.item);
    return {{gone == items.store().gone().end() ? 0 : gone->second.trace.content, 0}};
  }
  if (!ref || is_known_by_id(*ref, items)) {
    return link.contents;
  }
  auto marks = marks_below(*ref, items);
  if (!fits_link(marks, link)) {
    return link.contents;
  }
  // The lowest fingerprints are a fair sample, and one that seldom changes.
  std::ranges::sort(marks);
  marks.erase(std::unique(marks.begin(), marks.end()), marks.end());
  marks.resize(std::min(marks.size(), link_contents_max));
  return marks;
}

}  // namespace hearth::home
