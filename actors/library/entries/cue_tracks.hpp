#pragma once
// A disc image is one audio file that a cue sheet divides into tracks. Only the image and its sheet
// are stored. The tracks are derived entries, so they move with the image and no scan finds them.

#include "actors/library/entries/catalogue_store.hpp"

#include <vector>

namespace hearth::home {

/// Gives the disc image the tracks of `sheet` that start within it, if there are several. An
/// audiobook gets them as chapters, if it has none. A sheet is ignored if two or more of its tracks
/// start beyond the end, because it then describes another file.
void take_cue_tracks(const CueSheet& sheet, CatalogueEntry& image);

/// The slots of the cue tracks of the disc image `image`, in order. Other entries have none.
[[nodiscard]] std::vector<Slot> cue_tracks_of(const CatalogueStore& store, Slot image);

/// The first track if `slot` is a disc image, and otherwise `slot` itself.
[[nodiscard]] Slot first_cue_track(const CatalogueStore& store, Slot slot);

/// The disc image if `slot` is a cue track, and otherwise `slot` itself.
[[nodiscard]] Slot image_of(const CatalogueStore& store, Slot slot);

/// Whether the cue track `slot` is the same song as `before` in the older store `known`, perhaps
/// with a corrected title or start. False if another track of the disc has the old title or start.
[[nodiscard]] bool is_corrected_cue_track(const CatalogueStore& known, Slot before,
                                          const CatalogueStore& store, Slot slot);

/// Like `CatalogueStore::put` and `erase`, but they also update the entry's cue tracks.
void put_with_cue_tracks(CatalogueStore& store, const CatalogueEntry& entry);
void erase_with_cue_tracks(CatalogueStore& store, Slot slot);

}  // namespace hearth::home
