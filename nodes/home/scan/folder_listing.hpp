#pragma once

#include "nodes/home/scan/scan_ledger.hpp"
#include "nodes/home/scan/sidecars.hpp"
#include "nodes/home/scan/skip_rules.hpp"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace hearth::home {

/// Lists a folder. Symlinks count as folders. Nothing: it could not be read to the end.
[[nodiscard]] std::optional<FolderListing> read_listing(int fd,
                                                        const std::function<bool()>& stopped);

/// Drops the names that the library leaves out, and counts them.
PassedOver drop_skipped(const std::string& path, FolderListing& listing, const IgnoreRules* rules,
                        std::vector<std::string>& ignored_folders);

}  // namespace hearth::home
