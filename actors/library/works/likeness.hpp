#pragma once

#include "actors/library/works/recording.hpp"

namespace hearth::home {

/// Whether `find_recordings` takes `found` for `lost` only because it looks like it. That is always
/// a guess, wherever the two files lie.
[[nodiscard]] bool is_mere_likeness(const Recording& lost, const Recording& found);

}  // namespace hearth::home
