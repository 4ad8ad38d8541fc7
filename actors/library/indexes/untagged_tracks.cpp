#include "actors/library/indexes/untagged_tracks.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"

#include <string_view>

namespace hearth::home {

namespace {

SearchText text_with_folders(const CatalogueStore& store, const LibraryScope& scope,
                             const StoredEntry& track) {
  SearchText text;
  text.add_file_name(display_name(track.name()));
  text.add(track.title());
  for (std::string_view path = store.text(track.directory);
       !path.empty() && scope.contains(store.text(track.folder), path);
       path = split_path(path).first) {
    text.add(display_name(split_path(path).second));
  }
  return text;
}

bool is_below_a_hit(const CatalogueStore& store, const StoredEntry& track,
                    const std::vector<std::uint8_t>& hits) {
  for (std::string_view path = store.text(track.directory); !path.empty();
       path = split_path(path).first) {
    const auto folder = store.find(store.text(track.folder), path);
    if (folder < hits.size() && hits[folder] != 0) {
      return true;
    }
  }
  return false;
}

}  // namespace

void UntaggedTracks::update(const CatalogueStore& store, Slot slot) {
  if (const auto old = numbers_.extract(slot)) {
    texts_.erase(old.mapped());
    free_.push_back(old.mapped());
  }
  const auto& entry = store.at(slot);
  if (!store.is_used(slot) || entry.kind != ItemKind::audio || entry.artist != TextId::empty ||
      entry.album != TextId::empty || entry.directory == TextId::empty) {
    return;
  }
  if (free_.empty()) {
    free_.push_back(static_cast<Slot>(texts_.slot_count()));
  }
  numbers_[slot] = free_.back();
  texts_.put(free_.back(), text_with_folders(store, LibraryScope::all(), entry));
  free_.pop_back();
}

void UntaggedTracks::add_matches(const CatalogueStore& store, const LibraryScope& scope,
                                 const SearchQuery& query, std::vector<std::uint8_t>& hits) const {
  std::vector<std::uint8_t> candidates(texts_.slot_count(), 1);
  texts_.narrow(query, candidates);
  for (const auto& [slot, number] : numbers_) {
    if (candidates[number] == 0 || hits[slot] != 0 || !store.is_in(scope, slot) ||
        is_below_a_hit(store, store.at(slot), hits)) {
      continue;
    }
    // The index also has the folders above a shared folder, whose names a guest must not learn.
    if (scope.is_all() || query.matches(text_with_folders(store, scope, store.at(slot)))) {
      hits[slot] = 1;
    }
  }
}

}  // namespace hearth::home
