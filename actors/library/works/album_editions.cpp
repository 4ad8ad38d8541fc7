#include "actors/library/works/album_editions.hpp"

#include "actors/library/entries/tag_values.hpp"
#include "actors/library/works/album_credits.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

namespace hearth::home {

namespace {

/// A folder is not split by a tag, such as the year, that would give more editions than this.
constexpr std::size_t folder_editions_max = 4;

enum EditionTrait : std::uint8_t { release_trait, version_trait, year_trait, format_trait };
using EditionTraits = std::array<std::string, 4>;

EditionTraits edition_traits(const CatalogueStore& store, Slot track) {
  const auto& entry = store.at(track);
  return {std::string(store.tag(track, "musicbrainz_albumid")),
          std::string(store.tag(track, "albumversion")),
          entry.year == 0 ? "" : std::to_string(entry.year), store.text(entry.extension)};
}

bool repeats_a_number(const CatalogueStore& store, const std::vector<Slot>& tracks) {
  std::vector<std::pair<std::uint32_t, std::uint32_t>> numbers;
  for (const auto slot : tracks) {
    if (const auto& track = store.at(slot); track.track != 0) {
      numbers.emplace_back(disc_of(store, track), track.track);
    }
  }
  std::ranges::sort(numbers);
  return std::ranges::adjacent_find(numbers) != numbers.end();
}

/// A fast path for the usual case, which compares no strings: one folder and no repeated number.
bool is_plainly_one_album(const CatalogueStore& store, const std::vector<Slot>& tracks) {
  std::vector<std::pair<std::uint32_t, std::uint32_t>> numbers;
  numbers.reserve(tracks.size());
  for (const auto slot : tracks) {
    const auto& track = store.at(slot);
    const auto& first = store.at(tracks.front());
    if (track.folder != first.folder || track.directory != first.directory) {
      return false;
    }
    if (track.track != 0) {
      numbers.emplace_back(std::max(track.disc, 1U), track.track);
    }
  }
  std::ranges::sort(numbers);
  return std::ranges::adjacent_find(numbers) == numbers.end();
}

/// Splits a folder's tracks into album editions if track numbers repeat, and grouping them by one
/// of release, version, format or year removes all repeats without making too many groups.
std::vector<std::vector<Slot>> divide_folder(const CatalogueStore& store,
                                             const std::vector<Slot>& tracks) {
  const auto is_unsorted = [&store](const auto& part) { return repeats_a_number(store, part); };
  for (const auto trait : {release_trait, version_trait, format_trait, year_trait}) {
    if (!is_unsorted(tracks)) {
      break;
    }
    std::map<std::string, std::vector<Slot>> by_value;
    for (const auto slot : tracks) {
      by_value[edition_traits(store, slot).at(trait)].push_back(slot);
    }
    std::vector<std::vector<Slot>> parts;
    parts.reserve(by_value.size());
    for (auto& [value, part] : by_value) {
      parts.push_back(std::move(part));
    }
    if (parts.size() <= folder_editions_max && std::ranges::none_of(parts, is_unsorted)) {
      return parts;
    }
  }
  return {tracks};
}

/// The tracks in one folder that belong to one edition of an album, such as its remaster.
struct EditionPart {
  EditionPart(const CatalogueStore& store, std::string_view its_folder, std::vector<Slot> slots)
      : folder(its_folder),
        tracks(std::move(slots)),
        traits(edition_traits(store, tracks.front())) {
    for (const auto slot : tracks) {
      const auto& track = store.at(slot);
      const auto disc = disc_of(store, track);
      discs.insert(disc);
      places.emplace(disc, track.track, track.track == 0 ? track.title() : "");
      is_tagged = is_tagged || track.album != TextId::empty;
      if (oldest == nullptr ||
          std::tie(track.added_at_ms, track.id) < std::tie(oldest->added_at_ms, oldest->id)) {
        oldest = &track;
      }
      const auto own = edition_traits(store, slot);
      for (std::size_t i = 0; i < own.size(); ++i) {
        traits.at(i).resize(traits.at(i) == own.at(i) ? own.at(i).size() : 0);
      }
    }
  }

  [[nodiscard]] bool agrees(const EditionPart& other, EditionTrait trait) const {
    return !traits.at(trait).empty() && traits.at(trait) == other.traits.at(trait);
  }
  [[nodiscard]] bool differs(const EditionPart& other, EditionTrait trait) const {
    return !traits.at(trait).empty() && !other.traits.at(trait).empty() && !agrees(other, trait);
  }

  /// Whether both parts can be one edition. Different discs may differ in year and even in release.
  [[nodiscard]] bool goes_with(const EditionPart& other, bool is_compilation) const {
    const auto overlap = [](const auto& ours, const auto& theirs) {
      return std::ranges::any_of(ours, [&](const auto& each) { return theirs.contains(each); });
    };
    if (folder == other.folder || !is_tagged || !other.is_tagged || overlap(places, other.places)) {
      return false;
    }
    return !overlap(discs, other.discs) || agrees(other, release_trait) ||
           !(differs(other, release_trait) || differs(other, version_trait) ||
             (differs(other, year_trait) && !is_compilation));
  }

  std::string_view folder;
  std::vector<Slot> tracks;
  EditionTraits traits;  ///< Release, version, year and format; empty where tracks differ.
  std::set<std::uint32_t> discs;
  std::set<std::tuple<std::uint32_t, std::uint32_t, std::string_view>> places;
  bool is_tagged = false;
  const StoredEntry* oldest = nullptr;
};

using JoinedParts = std::vector<const EditionPart*>;

/// Adds each part to the first compatible edition, preferring one with the same release or year.
std::vector<JoinedParts> join_parts(const std::vector<EditionPart>& parts, bool is_compilation) {
  std::vector<JoinedParts> editions;
  for (const auto& part : parts) {
    JoinedParts* best = nullptr;
    int best_score = -1;
    for (auto& edition : editions) {
      const int score = (part.agrees(*edition.front(), release_trait) ? 2 : 0) +
                        (part.agrees(*edition.front(), year_trait) ? 1 : 0);
      if (score > best_score && std::ranges::all_of(edition, [&](const EditionPart* other) {
            return part.goes_with(*other, is_compilation);
          })) {
        best = &edition;
        best_score = score;
      }
    }
    (best != nullptr ? *best : editions.emplace_back()).push_back(&part);
  }
  return editions;
}

}  // namespace

std::vector<AlbumEdition> editions_among(const CatalogueStore& store,
                                         const std::vector<Slot>& tracks, bool is_compilation) {
  if (tracks.size() > album_tracks_max || is_plainly_one_album(store, tracks)) {
    return {};
  }
  std::map<std::string, std::vector<Slot>> by_folder;
  for (const auto slot : tracks) {
    by_folder[album_folder(store, store.at(slot))].push_back(slot);
  }
  std::vector<EditionPart> parts;
  for (const auto& [folder, slots] : by_folder) {
    for (auto& part : divide_folder(store, slots)) {
      parts.emplace_back(store, folder, std::move(part));
    }
  }
  std::ranges::sort(parts, {}, [](const EditionPart& part) {
    return std::tuple(!part.is_tagged, part.oldest->added_at_ms,
                      std::string_view(part.traits[year_trait]), part.oldest->id);
  });
  std::vector<AlbumEdition> editions;
  std::set<std::string> labels;
  for (const auto& joined : join_parts(parts, is_compilation)) {
    const auto& first = *joined.front();
    auto& [label, slots] = editions.emplace_back();
    for (const auto& trait : first.traits) {
      label.append(trait).append("|");
    }
    // The label goes into the album edition's id. For tracks without an album tag it includes their
    // folder's id, so that it does not depend on which of several such folders was added first.
    label += first.is_tagged ? "" : to_text(first.oldest->parent);
    for (const auto& id : {first.oldest->parent, first.oldest->id}) {
      label += labels.contains(label) ? to_text(id) : "";
    }
    labels.insert(label);
    for (const auto* part : joined) {
      slots.insert(slots.end(), part->tracks.begin(), part->tracks.end());
    }
  }
  editions.resize(editions.size() > 1 ? editions.size() : 0);
  return editions;
}

}  // namespace hearth::home
