#pragma once

#include "nodes/home/scan/folder_walk.hpp"
#include "nodes/home/scan/scan_ledger.hpp"
#include "nodes/home/scan/sidecars.hpp"

#include <set>
#include <string>
#include <vector>

namespace hearth::home {

/// Leaves in `listing` only the files that become items, and returns the names of the others.
[[nodiscard]] std::vector<std::string> take_other_files(FolderListing& listing);

/// UsedSidecars tells the files that belong to an item from those that a scan skips. For each
/// folder, from the top down, call `note` with its media files and then `count_unused`.
class UsedSidecars {
 public:
  void note(const FoundFile& file);
  /// The files that other servers list as films are named in `ledger`, with what to do.
  void count_unused(const std::string& folder, const std::vector<std::string>& names,
                    PassedOver& passed, ScanLedger& ledger);

 private:
  std::set<std::string> paths_;  ///< Until their folder is counted. Subtitles may lie further down.
  bool has_songs_ = false;
};

}  // namespace hearth::home
