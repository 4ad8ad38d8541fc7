#pragma once
// What the name of a video or of a folder says. All names are UTF-8 and have no extension.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::home {

/// The name of a film or a series, such as "Red.Desert.2021.1080p.BluRay.x264-GRP".
struct FilmName {
  std::string title = {};  ///< The name as it is, if nothing in it was understood.
  std::uint32_t year = 0;
  std::string edition = {};
  std::uint32_t part = 0;
  bool is_release = false;  ///< It has a word such as "BluRay", or the id of a film database.

  [[nodiscard]] bool is_understood() const { return year != 0 || part != 0 || is_release; }
};

struct EpisodeName {
  FilmName series = {};  ///< What stands before the numbers. Its title may be empty.
  std::optional<std::uint32_t> season = {};
  std::uint32_t episode = 0;
  std::uint32_t last_episode = 0;
  std::uint32_t part = 0;
  std::string title = {};
};

/// The name of a folder such as "Season 01", "Specials" or "Harbour.Lights.S01.720p".
struct SeasonName {
  FilmName series = {};  ///< Its title may be empty.
  std::uint32_t season = 0;
};

[[nodiscard]] FilmName read_film_name(std::string_view name);
/// As `read_film_name`, but dots and underscores become spaces in any case.
[[nodiscard]] FilmName read_series_name(std::string_view name);
/// Reads the forms that only episodes have, such as "S01E02" and "1x02".
[[nodiscard]] std::optional<EpisodeName> read_episode_name(std::string_view name);
/// Reads "Episode 2" and "E02", and with `takes_bare_numbers` also "02 - Title" and "Show 02".
[[nodiscard]] std::optional<EpisodeName> read_episode_number(std::string_view name,
                                                             bool takes_bare_numbers);
[[nodiscard]] std::optional<SeasonName> read_season_name(std::string_view folder);

/// Whether a camera, a phone or a messenger has named the file.
[[nodiscard]] bool is_camera_name(std::string_view name);
/// Whether two titles are equal, apart from case, accents, spaces and punctuation.
[[nodiscard]] bool is_same_title(std::string_view one, std::string_view other);

}  // namespace hearth::home
