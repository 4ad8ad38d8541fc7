#pragma once

#include "actors/library/catalogue/scan_ports.hpp"

namespace hearth::home {

/// Completes the finding of a song, photo or playlist that has moved and was not read, from the
/// entry `before` that it had. The finding brings its place, its cover and lyrics files, and the
/// title that its name gives. Returns false if only the file can tell what it is at this place. Its
/// prober's version is then zero, so that the next scan reads it.
[[nodiscard]] bool complete_moved_file(CatalogueEntry before, FileProbed& probed);

}  // namespace hearth::home
