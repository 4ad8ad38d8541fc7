#pragma once
// A catalogue may list a file twice, under two media folders that overlap. One item then stays. The
// other is deleted with a disk key that names the first, so that links, shares and persons can
// follow it. Only this file knows that key: see docs/dev/formats/catalogue.md.

#include "actors/library/catalogue/move_tracker.hpp"

#include <cstdint>

namespace hearth::home {

/// If the catalogue lists the former media folder `inner` at `place` too, merges it into that.
void merge_folder(const std::string& inner, const LibraryPlace& place,
                  const CatalogueMachine& catalogue, const WriteEvent& write);

[[nodiscard]] bool is_merged(const GoneItem& gone);
/// The `ItemTrace::key` of the items that were merged into `survivor`.
[[nodiscard]] std::uint64_t merged_key(const ItemId& survivor);

/// Returns the listed item into which `id` was merged, or else `id`.
[[nodiscard]] ItemId survivor_of(const ItemId& id, const CatalogueStore& store);

}  // namespace hearth::home
