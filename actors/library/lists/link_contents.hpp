#pragma once
// The id of a file follows its path, and that of an album or a series follows its tags, so either
// can come to name something else. A link therefore also needs one of the files that it was for.

#include "actors/library/lists/library_items.hpp"
#include "messages/home/access_messages.hpp"

#include <vector>

namespace hearth::home {

/// Whether the id of the link's item names something with none of the link's `contents`.
[[nodiscard]] bool names_another_item(const Grant& link, const LibraryItems& items);

/// The `contents` that the link should store now. They follow an item that changes step by step,
/// and stay as they are while it is gone.
[[nodiscard]] std::vector<ContentMark> contents_to_store(const Grant& link,
                                                         const LibraryItems& items);

}  // namespace hearth::home
