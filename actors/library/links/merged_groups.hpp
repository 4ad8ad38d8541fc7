#pragma once
// Two albums or series can become one after a link was made to one of them: when their files turn
// out to be hard links, or when their names differ only in look-alike punctuation. The link must go
// on giving the files that it gave, and no others.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/access_messages.hpp"

#include <vector>

namespace hearth::home {

/// Returns the sorted files of `group`, each under its name in the link's folders, if it has one.
/// That includes the episodes that only such a name put into the link's series or season.
[[nodiscard]] std::vector<Slot> files_of_group(Ref group, const Grant& link,
                                               const LibraryItems& items);

/// Removes from `files` and returns those whose album, artist or series is spelled like that of a
/// file that the link has given, except for its punctuation, and exactly like that of none.
std::vector<Slot> take_other_spellings(std::vector<Slot>& files, const Grant& link,
                                       const CatalogueStore& store);

}  // namespace hearth::home
