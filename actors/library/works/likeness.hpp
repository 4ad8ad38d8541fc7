#pragma once

#include "actors/library/works/recording.hpp"

namespace hearth::home {

/// Whether only the weakest evidence links the deleted file `lost` to `found`: an edited photo or a
/// reissued song with similar metadata. Such a match is a guess, which share links do not follow.
[[nodiscard]] bool is_mere_likeness(const Recording& lost, const Recording& found);

}  // namespace hearth::home
