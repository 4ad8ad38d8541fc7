#pragma once
// Tells "Nevermind - front.jpg" from "Sea front.jpg" by the other files in the folder.

#include "actors/library/entries/photo_shots.hpp"
#include "actors/library/entries/slot.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// How much the name of an image speaks for artwork, the least first.
enum class ArtworkName : std::uint8_t {
  none,
  ends_like_it,   ///< "Sea front": it is artwork beside music or a film named "Sea".
  needs_subject,  ///< "back" or "Up-poster": likewise, and few photos are named so.
  unless_dated,   ///< "poster", "fanart2" or "season01-banner".
  certain,        ///< "cover" or "folder".
};

[[nodiscard]] ArtworkName artwork_name(std::string_view file_name);

/// ArtworkJudge decides which files are in their folder but in no view: artwork, the videos of
/// Live Photos, and all files of a shot but one. It reads each folder at most once, so it must not
/// outlive a change of the store.
class ArtworkJudge {
 public:
  explicit ArtworkJudge(const CatalogueStore& store) : store_(store), shots_(store) {}

  [[nodiscard]] bool hides(const StoredEntry& entry);
  /// The neighbour because of which `entry` is hidden, or `no_slot`.
  [[nodiscard]] Slot subject_of(const StoredEntry& entry);
  [[nodiscard]] PhotoShots& shots() { return shots_; }

 private:
  struct Subjects {
    Slot music = no_slot;
    Slot film = no_slot;                 ///< A film, an episode or the folder of a season.
    std::map<std::string, Slot> videos;  ///< By the lower-case stem of the name.
  };

  const Subjects& subjects_in(const ItemId& folder);

  const CatalogueStore& store_;
  std::map<ItemId, Subjects> folders_;
  PhotoShots shots_;
};

/// AmbiguousImages tracks the files that are hidden or not depending on their neighbours.
class AmbiguousImages {
 public:
  /// Returns the files whose verdict the changes of other entries have reversed.
  [[nodiscard]] std::vector<Slot> update(const CatalogueStore& store,
                                         const std::vector<Slot>& changed);

 private:
  std::map<Slot, Slot> subjects_;
};

}  // namespace hearth::home
