#pragma once

#include "messages/base/result.hpp"
#include "nodes/home/media/playback_plan.hpp"

#include <string>
#include <vector>

namespace hearth::renderer {

/// The sound and subtitles that a person named for a queue: each a language, or the number of a
/// track from 1. Subtitles may also be "off". Empty: the person's language.
struct TrackWishes {
  std::string sound = {};
  std::string subtitles = {};
};

/// A wish that `item` cannot fulfil is ignored, so that it ends no queue.
[[nodiscard]] media::PlaybackChoices choices_for(const home::Item& item, const TrackWishes& wishes);

/// Error: `value_invalid`, with the tracks that `item` has, if it cannot fulfil a wish.
[[nodiscard]] Result<void> check_wishes(const home::Item& item, const TrackWishes& wishes);

/// Names for people, by the indexes of `media::PlaybackChoices`.
[[nodiscard]] std::vector<std::string> sound_names(const home::Item& item);
[[nodiscard]] std::vector<std::string> subtitle_names(const home::Item& item);

}  // namespace hearth::renderer
