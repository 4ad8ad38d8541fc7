#pragma once

#include "actors/library/catalogue/scan_ports.hpp"
#include "actors/library/entries/catalogue_store.hpp"

#include <vector>

namespace hearth::home {

/// Returns the entries that seem to be hard links to the files in `batch`, and were last scanned
/// before those changed or got another name.
[[nodiscard]] std::vector<Slot> outdated_names(const ScanBatch& batch, const CatalogueStore& store);

}  // namespace hearth::home
