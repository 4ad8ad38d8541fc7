#pragma once

#include "nodes/home/scan/exclusions.hpp"
#include "nodes/home/scan/scan_ledger.hpp"
#include "nodes/home/scan/sidecars.hpp"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace hearth::home {

/// Lists a folder. Symlinks count as folders. Nothing: it could not be read to the end.
[[nodiscard]] std::optional<FolderListing> read_listing(int fd,
                                                        const std::function<bool()>& stopped);

/// Drops the names that the library leaves out of the folder `path` in `root`. It counts the
/// housekeeping among them, and adds the others to `hidden`.
PassedOver drop_skipped(const std::string& root, const std::string& path, FolderListing& listing,
                        const Exclusions& exclusions, HiddenPlaces& hidden);

// Programs keep their caches, mail and wastebasket in the hidden folders of a home folder. Hidden
// folders elsewhere are the owner's own, and are read.

/// Whether it is a home folder by what it holds, as another user's or a copied one is.
[[nodiscard]] bool has_settings_of_user(const FolderListing& listing);
[[nodiscard]] bool is_own_home(const std::string& folder);
/// Takes out all that is hidden, except for an ignore file, and returns how many names those were.
std::uint32_t drop_hidden(FolderListing& listing);

}  // namespace hearth::home
