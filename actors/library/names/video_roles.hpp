#pragma once
// Classifies videos as films, episodes, extras or home videos. See docs/dev/formats/films.md.

#include "messages/home/item.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// What is known of a video besides what the file itself says.
struct VideoEvidence {
  std::string_view folder = {};  ///< The absolute path of the media folder.
  std::string_view path = {};    ///< The video's path, relative to `folder`.
  bool is_alone = false;         ///< It is (part of) its folder's only film, and not an extra.
  bool is_among_photos = false;  ///< Its folder has pictures that a camera named.
  bool is_from_takeout = false;
  std::optional<Item> nfo = {};  ///< From the video's NFO file. Its role is `film` or `episode`.
  /// The series as its tvshow.nfo describes it, if any. An empty `path` means the media root.
  std::optional<SeriesFolder> series_nfo = {};
  /// For a Blu-ray clip: its position in the main playlist, from 1, or zero if it is not in it.
  std::optional<std::uint32_t> place_in_playlist = {};
};

/// Sets the role, title, year and other `FilmFacts` of `video`. On entry `video` is as the prober
/// read it, with the title and role that its tags suggest, if any. For an episode it returns the
/// folder of the series.
[[nodiscard]] SeriesFolder identify_video(const VideoEvidence& evidence, Item& video);

/// Whether the videos in a folder are one film with its parts, versions and extras. If so, the
/// folder's name, poster and movie.nfo may describe each of them. `videos` are file names.
[[nodiscard]] bool holds_one_film(std::string_view folder_name,
                                  const std::vector<std::string_view>& videos);
/// Whether a file name without its extension is like "Film-trailer" or "sample".
[[nodiscard]] bool is_extra_name(std::string_view name);

}  // namespace hearth::home
