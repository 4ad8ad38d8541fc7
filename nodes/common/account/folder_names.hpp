#pragma once
// Only a home knows what its shared folders are called. A device caches the names that it was told,
// so that it can list shares while the home is offline.

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"

#include <filesystem>
#include <map>
#include <string>
#include <utility>

namespace hearth::cli::account {

/// The paths of shared folders, by home and folder id.
using FolderNames = std::map<std::pair<NodeId, FolderId>, std::string>;

/// Reads the cache in a device's data folder. One that is missing, damaged or over 4 MiB is empty.
[[nodiscard]] FolderNames read_folder_names(const std::filesystem::path& data);

/// Replaces the cache. Errors: those of writing a file.
[[nodiscard]] Result<void> write_folder_names(const std::filesystem::path& data,
                                              const FolderNames& names);

}  // namespace hearth::cli::account
