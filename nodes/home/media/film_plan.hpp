#pragma once

#include "nodes/home/media/playback_plan.hpp"

#include <string_view>

namespace hearth::media {

inline constexpr std::string_view reason_to_keep = "The player reads it from the file.";
inline constexpr std::string_view reason_to_remux = "It is copied unchanged into a stream.";
inline constexpr std::string_view reason_of_quality = "It exceeds the chosen quality.";
inline constexpr std::string_view reason_of_failure = "The player failed to play it unchanged.";

/// A sentence for people if `plan` may show wrong colours on `device`, and otherwise empty. No
/// conversion can help, because FFmpeg needs a GPU to read Dolby Vision's colours.
[[nodiscard]] std::string_view colour_warning(const home::Item& film,
                                              const DeviceAbilities& device = {},
                                              const PlaybackPlan& plan = {});

/// The same in a few words after the title, for protocols that can show nothing else.
[[nodiscard]] std::string_view colour_warning_in_title(const home::Item& film);

/// `plan_playback` for a video.
[[nodiscard]] PlaybackPlan plan_film(const home::Item& film, const DeviceAbilities& device,
                                     const PlaybackChoices& choices);

}  // namespace hearth::media
