#pragma once
// The Library.xml of iTunes and Apple Music. web/src/settings/itunes.ts does the same for the app,
// which cannot send a file of this size to the home.

#include "messages/base/result.hpp"

#include <string>
#include <string_view>

namespace hearth::moving {

/// Whether the file begins as XML does.
[[nodiscard]] bool is_itunes_library(std::string_view content);

/// Returns the plays, ratings, favourites and playlists as a file of personal data. It expands no
/// entity and fetches no DTD.
/// Error: `value_invalid`. The detail lacks a subject, as in "is cut off".
[[nodiscard]] Result<std::string> convert_itunes_library(std::string_view content);

}  // namespace hearth::moving
