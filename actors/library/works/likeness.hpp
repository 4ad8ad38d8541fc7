#pragma once

#include "actors/library/works/recording.hpp"

namespace hearth::home {

/// Whether `find_recordings` matches `found` to `lost` only by similar metadata. Such a match
/// always counts as a guess, wherever the two files lie.
[[nodiscard]] bool is_mere_likeness(const Recording& lost, const Recording& found);

}  // namespace hearth::home
