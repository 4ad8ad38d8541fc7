#pragma once

#include "messages/home/catalogue_events.hpp"

#include <optional>

namespace hearth::home {

/// Returns the ETag-like version of a scanned file: that of `before` if its bytes seem the same.
/// `was_written` says that inotify reported a write, which the sampled fingerprint may miss.
[[nodiscard]] ItemVersion next_version(const std::optional<CatalogueEntry>& before,
                                       const CatalogueEntry& after, bool was_written);

}  // namespace hearth::home
