#pragma once
// Tells artwork ("Nevermind - front.jpg") from photos ("Sea front.jpg") by the files beside them.

#include "actors/library/entries/photo_shots.hpp"
#include "actors/library/entries/slot.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// How strongly an image's file name suggests artwork rather than a photo, weakest first.
enum class ArtworkName : std::uint8_t {
  none,
  /// "Sea front" or "back2": artwork if undated and, say, beside music or a video named "Sea".
  ends_like_it,
  needs_subject,  ///< "back" or "Up-poster": artwork if undated and beside any music or film.
  unless_dated,   ///< "poster" or "fanart2": artwork unless it has a capture date.
  certain,        ///< "cover" or "folder": always artwork.
};

[[nodiscard]] ArtworkName artwork_name(std::string_view file_name);

/// ArtworkJudge decides which files are listed in their folder but not in views such as Photos:
/// artwork, the videos of Live Photos, and all but one of the files of a photo (RAW, JPEG, edits).
/// It caches each folder that it reads, so it must not outlive a change of the store.
class ArtworkJudge {
 public:
  explicit ArtworkJudge(const CatalogueStore& store) : store_(store), shots_(store) {}

  [[nodiscard]] bool hides(const StoredEntry& entry);
  /// The nearby entry that makes `entry` hidden, such as the film for "Up-poster.jpg". It is
  /// `no_slot` if `entry` is visible, or is hidden by its name alone, as "poster.jpg" is.
  [[nodiscard]] Slot subject_of(const StoredEntry& entry);
  [[nodiscard]] PhotoShots& shots() { return shots_; }

 private:
  struct Subjects {
    Slot music = no_slot;
    /// One film, episode, extra or season folder here, if any. Images beside it may be its artwork.
    Slot film = no_slot;
    std::map<std::string, Slot> videos;  ///< Keyed by lower-case file name without extension.
  };

  const Subjects& subjects_in(const ItemId& folder);

  const CatalogueStore& store_;
  std::map<ItemId, Subjects> folders_;
  PhotoShots shots_;
};

/// AmbiguousImages tracks the files for which `ArtworkJudge::hides` depends on nearby files.
class AmbiguousImages {
 public:
  /// Returns the other files that the `changed` entries have made hidden or visible.
  [[nodiscard]] std::vector<Slot> update(const CatalogueStore& store,
                                         const std::vector<Slot>& changed);

 private:
  std::map<Slot, Slot> subjects_;
};

}  // namespace hearth::home
