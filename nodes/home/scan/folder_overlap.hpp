#pragma once

#include "actors/library/entries/library_scope.hpp"

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace hearth::home {

/// ScannedFolders divides the configured media folders so that each file is listed once.
struct ScannedFolders {
  std::vector<std::string> scanned;
  /// Those that the scan of another one lists too, each with its place there.
  std::map<std::string, LibraryPlace> covered;
};

/// Of two names for one folder, the first is scanned. A folder that is missing, or whose disk does
/// not answer within a second, is scanned, and its thread asks `place_among` later.
[[nodiscard]] ScannedFolders without_overlaps(const std::vector<std::filesystem::path>& media);

/// Where the scan of `media` lists their member `folder`: in itself, or in one that covers it. It
/// waits for the disk of `folder`, however long. Nothing: that folder is missing.
[[nodiscard]] std::optional<LibraryPlace> place_among(const std::string& folder,
                                                      const std::vector<std::string>& media);

}  // namespace hearth::home
