#include "actors/library/works/split_images.hpp"

#include "actors/library/entries/cue_tracks.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <cstdint>

namespace hearth::home {

namespace {

/// How far a cue track and its separate file may differ in length: splitters drop or move gaps.
constexpr std::uint64_t split_slack_ms = 5000;

/// Whether `file`, which has the number of `cue_track`, is that track as a separate file. A lossy
/// copy of a lossless disc image does not count, because it is another edition.
bool is_cut_from_image(const CatalogueStore& store, Slot cue_track, const StoredEntry& file) {
  const auto& track = store.at(cue_track);
  const auto [shorter, longer] = std::minmax(track.duration_ms, file.duration_ms);
  const auto album_of = [&store](const StoredEntry& entry) {
    return tag_key(album_title(store.text(entry.album)));
  };
  return (file.bit_depth != 0 || store.at(image_of(store, cue_track)).bit_depth == 0) &&
         (tag_key(file.title()) == tag_key(track.title()) ||
          (longer - shorter <= split_slack_ms && disc_of(store, file) == disc_of(store, track))) &&
         (file.album == TextId::empty || album_of(file) == album_of(track));
}

}  // namespace

std::vector<Slot> SplitImages::update(const CatalogueStore& store, const LibraryScope& scope,
                                      const std::vector<Slot>& changed) {
  std::set<ItemId> stale;
  for (const auto slot : changed) {
    files_.erase(slot);
    const auto& entry = store.at(slot);
    if (store.is_used(slot) && entry.kind == ItemKind::audio &&
        (entry.is_cue_track() || folders_.contains(entry.parent))) {
      stale.insert(entry.parent);
    }
  }
  auto sorted = files_.empty() && stale.empty() ? std::vector<Slot>() : changed;
  std::ranges::sort(sorted);
  for (const auto& [track, file] : files_) {
    if (std::ranges::binary_search(sorted, file)) {
      stale.insert(store.at(track).parent);
    }
  }
  std::vector<Slot> reversed;
  for (const auto& folder : stale) {
    judge(store, scope, folder, reversed);
  }
  std::erase_if(reversed,
                [&sorted](Slot slot) { return std::ranges::binary_search(sorted, slot); });
  return reversed;
}

void SplitImages::judge(const CatalogueStore& store, const LibraryScope& scope,
                        const ItemId& folder, std::vector<Slot>& reversed) {
  std::vector<Slot> tracks;
  std::multimap<std::uint32_t, Slot> by_number;
  for (const auto slot : store.children(folder)) {
    const auto& entry = store.at(slot);
    if (entry.kind != ItemKind::audio || entry.is_disc_image() || !store.is_in(scope, slot)) {
      continue;
    }
    if (entry.is_cue_track()) {
      tracks.push_back(slot);
    } else {
      by_number.emplace(entry.track, slot);
    }
  }
  folders_.erase(folder);
  for (const auto track : tracks) {
    folders_.insert(folder);
    const auto [first, end] = by_number.equal_range(store.at(track).track);
    const auto file = std::find_if(first, end, [&](const auto& each) {
      return is_cut_from_image(store, track, store.at(each.second));
    });
    const bool was_split = files_.erase(track) != 0;
    if (file != end) {
      files_.emplace(track, file->second);
    }
    if (was_split != (file != end)) {
      reversed.push_back(track);
    }
  }
}

}  // namespace hearth::home
