#pragma once
// A proof is a hash of a file's data, by which a link follows the file when its metadata changes.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/access_messages.hpp"

#include <vector>

namespace hearth::home {

/// Keeps only the proofs of songs if the link serves originals. The owner must then approve a
/// photo's new metadata, which could hold a location or names.
void forget_unusable_proofs(Grant& link);

/// Returns the link's files that need their `proof` hash computed: songs that an earlier release
/// has probed, and the photos of a link that hides originals.
[[nodiscard]] std::vector<Slot> files_lacking_proof(const Grant& link, const LibraryItems& items);

}  // namespace hearth::home
