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

/// Drops the names that the library leaves out of the folder `path`. It counts the housekeeping
/// among them, and adds the others to `hidden`.
PassedOver drop_skipped(const std::string& path, FolderListing& listing,
                        const Exclusions& exclusions, HiddenPlaces& hidden);

}  // namespace hearth::home
