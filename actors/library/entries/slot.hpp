#pragma once
// `Slot` and forward declarations, so that other headers need not include catalogue_store.hpp.

#include <cstdint>
#include <limits>

namespace hearth::home {

/// The position of an element in a dense table. A slot is reused after its element is removed.
using Slot = std::uint32_t;
inline constexpr Slot no_slot = std::numeric_limits<Slot>::max();

class CatalogueStore;
class LibraryScope;
struct StoredEntry;

}  // namespace hearth::home
