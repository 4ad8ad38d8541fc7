#pragma once
// A disc image is one audio file that a cue sheet divides into tracks. Only the image and its sheet
// are stored. The tracks are derived entries, so they move with the image and no scan finds them.

#include "actors/library/entries/catalogue_store.hpp"

#include <vector>

namespace hearth::home {

/// Gives `image` the tracks of `sheet` that start within it, if there are several. An audiobook
/// gets them as chapters. A sheet that is much too long describes another file, and is ignored.
void take_cue_tracks(const CueSheet& sheet, CatalogueEntry& image);

/// The slots of an entry's tracks, in order. Only a disc image has any.
[[nodiscard]] std::vector<Slot> cue_tracks_of(const CatalogueStore& store, Slot image);

/// The first track if `slot` is a disc image, and otherwise `slot` itself.
[[nodiscard]] Slot first_cue_track(const CatalogueStore& store, Slot slot);

/// The disc image if `slot` is a cue track, and otherwise `slot` itself.
[[nodiscard]] Slot image_of(const CatalogueStore& store, Slot slot);

/// Whether the cue track at `slot` of `store` is the track at `before` of `known`, with a title or
/// start corrected in the sheet. False if the sheet gave that track another number.
[[nodiscard]] bool is_corrected_cue_track(const CatalogueStore& known, Slot before,
                                          const CatalogueStore& store, Slot slot);

/// Like `CatalogueStore::put` and `erase`, but they also update the entry's cue tracks.
void put_with_cue_tracks(CatalogueStore& store, const CatalogueEntry& entry);
void erase_with_cue_tracks(CatalogueStore& store, Slot slot);

}  // namespace hearth::home
