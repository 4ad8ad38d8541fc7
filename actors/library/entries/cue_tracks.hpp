#pragma once
// The tracks of disc images. Only an image and its sheet are stored. Its tracks are entries that
// are derived from it, so they follow it when it moves, and a scan never meets them.

#include "actors/library/entries/catalogue_store.hpp"

#include <vector>

namespace hearth::home {

/// Gives `image` the tracks of `sheet` that fit it, if there are several. An audiobook gets them as
/// chapters. A sheet that is much too long describes another file, and is ignored.
void take_cue_tracks(const CueSheet& sheet, CatalogueEntry& image);

/// The slots of an entry's tracks, in order. Only a disc image has any.
[[nodiscard]] std::vector<Slot> cue_tracks_of(const CatalogueStore& store, Slot image);

/// The first track of a disc image, and any other entry itself.
[[nodiscard]] Slot first_cue_track(const CatalogueStore& store, Slot slot);

/// The image of a cue track, and any other entry itself.
[[nodiscard]] Slot image_of(const CatalogueStore& store, Slot slot);

/// Whether the cue track in `slot` is the one that `known` describes in `before`, with a title or
/// start that the sheet has corrected. It is not if the sheet gave that track another number.
[[nodiscard]] bool is_corrected_cue_track(const CatalogueStore& known, Slot before,
                                          const CatalogueStore& store, Slot slot);

/// As `CatalogueStore::put` and `erase`, together with the entry's tracks.
void put_with_cue_tracks(CatalogueStore& store, const CatalogueEntry& entry);
void erase_with_cue_tracks(CatalogueStore& store, Slot slot);

}  // namespace hearth::home
