#pragma once

#include "messages/home/catalogue_events.hpp"

#include <optional>

namespace hearth::home {

/// The version of a file that a scan has read. It stays while the bytes seem to be the same.
[[nodiscard]] ItemVersion next_version(const std::optional<CatalogueEntry>& before,
                                       const CatalogueEntry& after, bool was_written);

}  // namespace hearth::home
