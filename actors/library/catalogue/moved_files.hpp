#pragma once

#include "actors/library/catalogue/scan_ports.hpp"

namespace hearth::home {

/// Copies the metadata of the old entry `before` into `probed`, so that a moved song, photo or
/// playlist need not be read again. `probed` keeps its new path and its lyrics files. It keeps its
/// cover file too, unless `before` has an embedded cover.
/// Returns false if the metadata may be wrong at the new path, or was already due to be read again.
/// `probed.probe_version` is then zero, which makes the next scan read the file.
[[nodiscard]] bool complete_moved_file(CatalogueEntry before, FileProbed& probed);

}  // namespace hearth::home
