#pragma once

#include "actors/library/catalogue/scan_ports.hpp"
#include "actors/library/entries/catalogue_store.hpp"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace hearth::home {

/// WantedProofs are the files whose `CatalogueEntry::proof` a link or an album needs. Hashing a
/// whole photo is too slow for every scan, so the scanner reads just these again.
class WantedProofs {
 public:
  /// Each file starts one run. If it cannot be read then, a later run that passes it tries again.
  void add(const std::vector<Slot>& files, const CatalogueStore& store);
  [[nodiscard]] bool is_due() const { return !due_.empty(); }
  /// The scopes to scan for the files that were added since the last call, by media folder.
  [[nodiscard]] std::map<std::string, ScanScope> take_due() { return std::exchange(due_, {}); }
  /// Sets `KnownFile::wants_proof` for a run, and forgets the files that have theirs.
  void flag(std::vector<std::pair<ItemId, KnownFile>>& known);

 private:
  std::set<ItemId> wanted_;
  std::map<std::string, ScanScope> due_;
};

}  // namespace hearth::home
