#pragma once
// Tells "Nevermind - front.jpg" from "Sea front.jpg" by the other files in the folder.

#include "actors/library/catalogue_store.hpp"

#include <map>
#include <string>
#include <vector>

namespace hearth::home {

/// ArtworkJudge decides which images are artwork. It reads each folder at most once, so it must
/// not outlive a change of the store.
class ArtworkJudge {
 public:
  explicit ArtworkJudge(const CatalogueStore& store) : store_(store) {}

  [[nodiscard]] bool hides(const StoredEntry& entry);
  /// The track, disc folder or film that an image with an ambiguous name belongs to, or `no_slot`.
  [[nodiscard]] Slot subject_of(const StoredEntry& image);

 private:
  struct Subjects {
    Slot music = no_slot;
    std::map<std::string, Slot> films;  ///< By the lower-case stem of the name.
  };

  const CatalogueStore& store_;
  std::map<ItemId, Subjects> folders_;
};

/// AmbiguousImages tracks the images that are artwork or not depending on their neighbours.
class AmbiguousImages {
 public:
  /// Returns the images whose verdict the changes of other entries have reversed.
  [[nodiscard]] std::vector<Slot> update(const CatalogueStore& store,
                                         const std::vector<Slot>& changed);

 private:
  std::map<Slot, Slot> subjects_;
};

}  // namespace hearth::home
