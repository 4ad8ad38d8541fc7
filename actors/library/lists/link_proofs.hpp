#pragma once
// A proof is a hash of a file without its metadata. It lets a share link follow a retagged file.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/access_messages.hpp"

#include <vector>

namespace hearth::home {

/// Clears all `proof` hashes but those of songs if the share link serves original files. Its owner
/// must then approve a photo's new metadata, which could hold a location or names.
void forget_unusable_proofs(Grant& link);

/// Returns the share link's files whose `proof` hash is still to be computed: songs that an earlier
/// release has probed, and photos if the link hides originals.
[[nodiscard]] std::vector<Slot> files_lacking_proof(const Grant& link, const LibraryItems& items);

}  // namespace hearth::home
