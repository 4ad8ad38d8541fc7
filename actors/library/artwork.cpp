#include "actors/library/artwork.hpp"

#include "actors/library/tag_values.hpp"
#include "actors/library/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::string_view name_separators = " ._-";

bool has_ambiguous_name(const StoredEntry& entry) {
  constexpr auto words = std::to_array<std::string_view>(
      {"artist", "artwork", "back", "backdrop", "banner", "cd", "cover", "coverart", "disc",
       "fanart", "front", "frontcover", "inlay", "poster", "thumb", "album"});
  if (entry.kind != ItemKind::image || entry.has_taken_at) {
    return false;
  }
  const auto stem = name_stem(entry.name());
  const auto last_word = ascii_lower(stem.substr(stem.find_last_of(name_separators) + 1));
  return std::ranges::find(words, last_word) != words.end() && !is_artwork(entry);
}

}  // namespace

bool ArtworkJudge::hides(const StoredEntry& entry) {
  if (!has_ambiguous_name(entry)) {
    return is_artwork(entry);
  }
  constexpr auto art_folders =
      std::to_array<std::string_view>({"art", "artwork", "cover", "covers", "scan", "scans"});
  const auto folder = ascii_lower(split_path(store_.text(entry.directory)).second);
  return std::ranges::find(art_folders, folder) != art_folders.end() ||
         subject_of(entry) != no_slot;
}

Slot ArtworkJudge::subject_of(const StoredEntry& image) {
  const auto [known, is_new] = folders_.try_emplace(image.parent);
  auto& subjects = known->second;
  for (const auto slot : is_new ? store_.children(image.parent) : std::vector<Slot>()) {
    const auto& entry = store_.at(slot);
    if (entry.kind == ItemKind::video) {
      subjects.films.emplace(ascii_lower(name_stem(entry.name())), slot);
    } else if (entry.kind == ItemKind::audio ||
               (entry.is_folder() && split_disc(entry.name()).disc != 0)) {
      subjects.music = slot;
    }
  }
  auto title = ascii_lower(name_stem(image.name()));
  title.erase(title.find_last_of(name_separators) + 1);
  title.erase(title.find_last_not_of(name_separators) + 1);
  const auto film = subjects.films.find(title);
  return film != subjects.films.end() ? film->second : subjects.music;
}

std::vector<Slot> AmbiguousImages::update(const CatalogueStore& store,
                                          const std::vector<Slot>& changed) {
  for (const auto slot : changed) {
    subjects_.erase(slot);
  }
  auto slots = subjects_.empty() ? std::vector<Slot>() : changed;
  std::vector<ItemId> folders;
  for (const auto slot : slots) {
    if (store.is_used(slot) && store.at(slot).kind != ItemKind::image) {
      folders.push_back(store.at(slot).parent);
    }
  }
  std::sort(slots.begin(), slots.end());
  std::sort(folders.begin(), folders.end());
  ArtworkJudge judge(store);
  std::vector<Slot> reversed;
  for (auto& [image, subject] : subjects_) {
    if (subject != no_slot
            ? std::binary_search(slots.begin(), slots.end(), subject)
            : std::binary_search(folders.begin(), folders.end(), store.at(image).parent)) {
      const auto before = std::exchange(subject, judge.subject_of(store.at(image)));
      if ((before == no_slot) != (subject == no_slot)) {
        reversed.push_back(image);
      }
    }
  }
  for (const auto slot : changed) {
    if (store.is_used(slot) && has_ambiguous_name(store.at(slot))) {
      subjects_[slot] = judge.subject_of(store.at(slot));
    }
  }
  return reversed;
}

}  // namespace hearth::home
