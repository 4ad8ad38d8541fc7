#pragma once
// Which proofs a link keeps and lacks. A proof lets it follow a file whose metadata has changed.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/access_messages.hpp"

#include <vector>

namespace hearth::home {

/// A link that gives originals must ask about a photo's new metadata, which could hold a place or
/// names. So it keeps only the proofs of songs.
void forget_unusable_proofs(Grant& link);

/// The link's songs that an earlier release has read, and the photos of a link that hides
/// originals.
[[nodiscard]] std::vector<Slot> files_lacking_proof(const Grant& link, const LibraryItems& items);

}  // namespace hearth::home
