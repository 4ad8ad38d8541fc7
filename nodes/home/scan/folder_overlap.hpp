#pragma once

#include "actors/library/entries/library_scope.hpp"

#include <filesystem>
#include <map>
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
/// not answer within a second, counts as one by itself, so that it keeps its items.
[[nodiscard]] ScannedFolders without_overlaps(const std::vector<std::filesystem::path>& media);

}  // namespace hearth::home
