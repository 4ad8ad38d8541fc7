#pragma once
// The video inside a motion photo is an item that can be shown and played, as that of a Live Photo
// can. It is in no list and is not stored, because its id and its details follow from the photo's.

#include "actors/library/entries/catalogue_store.hpp"

namespace hearth::home {

/// The id of the video inside `photo`, or zero if there is none.
[[nodiscard]] ItemId embedded_motion_id(const StoredEntry& photo);
/// If `id` is that of a motion photo's embedded video, returns the photo's id, and otherwise `id`.
[[nodiscard]] ItemId file_holding(const CatalogueStore& store, const ItemId& id);
/// Describes the video embedded in `photo`, which must have one, as an item of its own.
[[nodiscard]] Item motion_item(const Item& photo);

}  // namespace hearth::home
