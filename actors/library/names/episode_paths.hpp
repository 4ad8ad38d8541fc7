#pragma once
// What the name and the folders of a video say about it as an episode.

#include "actors/library/names/video_path.hpp"

#include <optional>

namespace hearth::home {

/// Its numbers and its title. Nothing: they do not make it an episode.
[[nodiscard]] std::optional<EpisodeName> episode_by_path(const VideoPath& path,
                                                         const VideoEvidence& evidence);

/// Gives `video` its numbers, its title and its keys, and returns the folder of its series.
[[nodiscard]] SeriesFolder describe_as_episode(const VideoPath& path, const VideoEvidence& evidence,
                                               const EpisodeName& read, Item& video);

}  // namespace hearth::home
