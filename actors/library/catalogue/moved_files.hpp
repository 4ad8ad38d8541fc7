#pragma once

#include "actors/library/catalogue/scan_ports.hpp"

namespace hearth::home {

/// Fills in `probed` for a song, photo or playlist that moved and was not read, from its old entry
/// `before`. `probed` supplies the path, the cover and lyrics files, and the title from the name.
/// Returns false if the old metadata may be wrong at the new path, or was already due to be reread.
/// `probe_version` is then zero, so that the next scan reads the file.
[[nodiscard]] bool complete_moved_file(CatalogueEntry before, FileProbed& probed);

}  // namespace hearth::home
