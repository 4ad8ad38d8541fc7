#pragma once

#include "actors/library/names/film_names.hpp"
#include "actors/library/names/video_roles.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// A video of this length is a film, unless something shows that it is not.
inline constexpr std::uint64_t feature_film_ms_min = std::uint64_t{40} * 60'000;

/// What a folder holds, judged by its whole name, such as "Movies", "TV", "Extras" or "CD1".
enum class Shelf : std::uint8_t { none, films, series, family, mixed, extras, maybe_extras, disc };

[[nodiscard]] Shelf shelf_named(std::string_view folder);

struct NamedFolder {
  std::string name = {};
  std::string_view path = {};
  Shelf shelf = Shelf::mixed;
};

/// A video's path, parsed into its name and folders up to the media root. It borrows `evidence`.
class VideoPath {
 public:
  explicit VideoPath(const VideoEvidence& evidence);

  /// The folder `above` levels up (0: the video's own), or an unnamed one beyond the media root.
  [[nodiscard]] const NamedFolder& folder(std::size_t above = 0) const {
    return above < folders_.size() ? folders_[above] : none_;
  }
  /// The kind of the nearest enclosing folder of films, series or family videos, or `none`.
  [[nodiscard]] Shelf shelf() const;

  std::string name;
  FilmName film;
  std::size_t discs = 0;  ///< Consecutive folders like "CD1" or "VIDEO_TS" right above the video.
  /// The `folder` level of the series' folder, which has a tvshow.nfo or a parent named like "TV".
  std::optional<std::size_t> series;
  bool is_episode = false;  ///< The video's folders show that it belongs to a series.

 private:
  void find_series(const VideoEvidence& evidence);

  std::vector<NamedFolder> folders_;
  NamedFolder none_;
};

}  // namespace hearth::home
