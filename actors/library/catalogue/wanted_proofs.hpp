#pragma once

#include "actors/library/catalogue/scan_ports.hpp"
#include "actors/library/entries/catalogue_store.hpp"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace hearth::home {

/// WantedProofs lists the files that need a "proof": a hash of the content without metadata, by
/// which share links, albums and favourites recognise an edited file. Hashing is slow, so the
/// scanner reads an unchanged file for it only if the file is listed here.
///
/// After `add`, call `take_due` and scan the paths that it returns. Call `flag` before every run. A
/// file's path is due only once, but the file stays listed until `flag` sees that it has a proof.
class WantedProofs {
 public:
  /// Requests a content hash for `files`, and a scan for each that was not requested before. If
  /// hashing fails, later scans of that path retry it.
  void add(const std::vector<Slot>& files, const CatalogueStore& store);
  [[nodiscard]] bool is_due() const { return !due_.empty(); }
  /// The paths to scan, by media folder, for the files that `add` has listed since the last call.
  [[nodiscard]] std::map<std::string, ScanScope> take_due() { return std::exchange(due_, {}); }
  /// Sets `wants_proof` in `known` files that await a content hash, and forgets those with one.
  void flag(std::vector<std::pair<ItemId, KnownFile>>& known);

 private:
  std::set<ItemId> wanted_;
  std::map<std::string, ScanScope> due_;
};

/// Returns the photos whose proof may show that they are one of the `known` photos, which personal
/// data names, with other metadata and another name. Each lost photo costs only a few of them.
[[nodiscard]] std::vector<Slot> photos_to_recognise(const CatalogueStore& known,
                                                    const CatalogueStore& store);

}  // namespace hearth::home
