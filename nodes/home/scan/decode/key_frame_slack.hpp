#pragma once
// What the prober promises of `RenditionFormat::key_frames`, and FFmpeg's command relies on.

#include <cstdint>

namespace hearth::home {

/// A key frame is listed only if no other is this near, and its time is no further off than this.
inline constexpr std::int64_t key_frame_slack_ms = 250;

}  // namespace hearth::home
