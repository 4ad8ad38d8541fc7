#pragma once

#include "messages/base/result.hpp"
#include "nodes/home/media/library.hpp"
#include "nodes/home/media/playback_plan.hpp"
#include "nodes/home/renderer/track_list.hpp"

#include <memory>
#include <string>
#include <vector>

namespace hearth::renderer {

/// The sound and subtitles that a person named for a queue: each a language, or the number of a
/// track from 1. Subtitles may also be "off". Empty: the person's language.
struct TrackWishes {
  std::string sound = {};
  std::string subtitles = {};
  bool is_within_album = false;  ///< Of one song: it is heard as a part of its album.
};

/// A wish that `item` cannot fulfil is ignored, so that it ends no queue.
[[nodiscard]] media::PlaybackChoices choices_for(const home::Item& item, const TrackWishes& wishes);

/// Error: `value_invalid`, with the tracks that `item` has, if it cannot fulfil a wish.
[[nodiscard]] Result<void> check_wishes(const home::Item& item, const TrackWishes& wishes);

/// Has the home remember `wishes` for the video `file`, as a choice of the person behind `source`.
Task<> remember_wishes(std::shared_ptr<media::MediaSource> source, NodeId home, ItemId file,
                       TrackWishes wishes);

/// Tells whether `song`, the current entry of `list`, is alone in it or stands beside a song of its
/// album, in a list that is not shuffled. It never fails.
Task<bool> is_within_album(media::Library library, const TrackList& list, const home::Item& song);

/// Names for people, by the indexes of `media::PlaybackChoices`.
[[nodiscard]] std::vector<std::string> sound_names(const home::Item& item);
[[nodiscard]] std::vector<std::string> subtitle_names(const home::Item& item);

}  // namespace hearth::renderer
