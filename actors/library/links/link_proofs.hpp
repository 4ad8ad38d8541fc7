#pragma once
// A proof is a hash of a file without its metadata. It lets a share link follow a retagged file.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/access_messages.hpp"

#include <vector>

namespace hearth::home {

/// If the share link serves original files, clears the metadata-free hashes of all but songs. The
/// owner must then approve a photo whose metadata changes, as it could hold a location or names.
void forget_unusable_proofs(Grant& link);

/// Returns the share link's files whose `proof` hash is still to be computed: songs that an earlier
/// release has probed, and photos if the link hides originals.
[[nodiscard]] std::vector<Slot> files_lacking_proof(const Grant& link, const LibraryItems& items);

}  // namespace hearth::home
