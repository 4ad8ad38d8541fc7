#pragma once
// What the folders above a video are for.

#include "actors/library/names/film_names.hpp"
#include "actors/library/names/video_roles.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// What a folder is for, by its whole name.
enum class Shelf : std::uint8_t { none, films, series, family, mixed, extras, maybe_extras, disc };

[[nodiscard]] Shelf shelf_named(std::string_view folder);

struct NamedFolder {
  std::string name = {};
  std::string_view path = {};
  Shelf shelf = Shelf::mixed;
};

/// A video's name, and its folders from its own up to the media folder. It refers to the evidence.
class VideoPath {
 public:
  explicit VideoPath(const VideoEvidence& evidence);

  /// Above the media folder there are only folders without a name.
  [[nodiscard]] const NamedFolder& folder(std::size_t above = 0) const {
    return above < folders_.size() ? folders_[above] : none_;
  }
  /// The nearest folder such as "Films" or "Pictures" decides.
  [[nodiscard]] Shelf shelf() const;

  std::string name;
  FilmName film;
  std::size_t discs = 0;  ///< How many folders such as "CD1" or "VIDEO_TS" it is in.
  /// Which `folder` has a tvshow.nfo, or else lies directly below one such as "TV".
  std::optional<std::size_t> series;
  bool is_episode = false;  ///< It lies where no video is a film.

 private:
  void find_series(const VideoEvidence& evidence);

  std::vector<NamedFolder> folders_;
  NamedFolder none_;
};

}  // namespace hearth::home
