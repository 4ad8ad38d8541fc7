#pragma once
// What a header needs to declare functions of the store. The store's state stays out of its users.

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
