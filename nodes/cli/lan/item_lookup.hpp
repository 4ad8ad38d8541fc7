#pragma once
// Turns what people type for a folder, an album or a track into ids.

#include "messages/base/result.hpp"
#include "nodes/common/client/api_client.hpp"

#include <string>

namespace hearth::cli {

struct LocatedItem {
  std::string home;
  std::string item;  ///< Empty if only a home was named.
};

/// Finds the folder that "HOME", "HOME:FOLDER" or "FOLDER" names. FOLDER is a path or an id.
/// `homes` is the gateway's list. Errors: those of `choose_home`, and `item_unknown`.
[[nodiscard]] Result<LocatedItem> locate_folder(const ApiClient& api, const Json& homes,
                                                const std::string& typed);

/// Finds an item by its id, its path, its title, or words of its title and artist. Any of these may
/// follow "HOME:". Errors: also `value_invalid`, which lists the items if several match.
[[nodiscard]] Result<LocatedItem> locate_item(const ApiClient& api, const std::string& home,
                                              const std::string& typed);

/// Finds an item to publish, so it never guesses: `typed` is an id, a path, a whole title or file
/// name, or the path of a file on this machine. Errors: as `locate_item`; `value_invalid` also
/// lists the items that match only in part.
[[nodiscard]] Result<LocatedItem> locate_item_to_link(const ApiClient& api, const std::string& home,
                                                      const std::string& typed);

}  // namespace hearth::cli
