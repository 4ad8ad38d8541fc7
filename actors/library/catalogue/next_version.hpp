#pragma once

#include "messages/home/catalogue_events.hpp"

#include <optional>

namespace hearth::home {

/// Returns the version of a scanned file, which is unchanged while its bytes seem to be the same.
[[nodiscard]] ItemVersion next_version(const std::optional<CatalogueEntry>& before,
                                       const CatalogueEntry& after, bool was_written);

}  // namespace hearth::home
