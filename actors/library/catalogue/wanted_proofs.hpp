#pragma once

#include "actors/library/catalogue/scan_ports.hpp"
#include "actors/library/entries/catalogue_store.hpp"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace hearth::home {

/// WantedProofs lists the files whose content hash (`CatalogueEntry::proof`) a link or an album
/// needs. Hashing a whole photo is too slow for every scan, so the scanner rereads only these.
class WantedProofs {
 public:
  /// Requests one scan of each file. If that cannot read it, any later run that covers it retries.
  void add(const std::vector<Slot>& files, const CatalogueStore& store);
  [[nodiscard]] bool is_due() const { return !due_.empty(); }
  /// The scopes to scan for the files that were added since the last call, by media folder.
  [[nodiscard]] std::map<std::string, ScanScope> take_due() { return std::exchange(due_, {}); }
  /// Sets `KnownFile::wants_proof` for a run, and forgets the files that already have a proof.
  void flag(std::vector<std::pair<ItemId, KnownFile>>& known);

 private:
  std::set<ItemId> wanted_;
  std::map<std::string, ScanScope> due_;
};

}  // namespace hearth::home
