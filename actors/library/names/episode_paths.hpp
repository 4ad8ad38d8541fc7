#pragma once

#include "actors/library/names/video_path.hpp"

#include <optional>

namespace hearth::home {

/// Reads an episode's numbers and title from its path. Returns nothing if it is no episode.
[[nodiscard]] std::optional<EpisodeName> episode_by_path(const VideoPath& path,
                                                         const VideoEvidence& evidence);

/// Sets `video`'s numbers, title and the hashes that group its copies. Returns its series' folder.
[[nodiscard]] SeriesFolder describe_as_episode(const VideoPath& path, const VideoEvidence& evidence,
                                               const EpisodeName& read, Item& video);

}  // namespace hearth::home
