#pragma once
// Parsers for the names of videos and folders. Names have no extension, and are UTF-8 unless noted.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::home {

/// Two versions of a film whose lengths differ by more than this are different cuts. The slack
/// allows for PAL transfers, which run 4 % faster.
inline constexpr std::uint64_t same_cut_slack_ms = std::uint64_t{8} * 60'000;

/// The name of a film or a series, such as "Red.Desert.2021.1080p.BluRay.x264-GRP".
struct FilmName {
  std::string title = {};  ///< Falls back to the name itself if no title is recognised in it.
  std::uint32_t year = 0;
  std::string edition = {};
  std::uint32_t part = 0;
  bool is_release = false;  ///< The name has a release marker, such as "BluRay" or a TMDB id.
  bool is_edition_tagged = false;  ///< `edition` is from a tag such as "{edition-Redux}".
  std::string rest = {};  ///< What follows the title and the year, without the number of a part.

  [[nodiscard]] bool is_understood() const { return year != 0 || part != 0 || is_release; }
};

struct EpisodeName {
  FilmName series = {};  ///< Parsed from the text before "S01E02". Its title may be empty.
  std::optional<std::uint32_t> season = {};
  std::uint32_t episode = 0;
  std::uint32_t last_episode = 0;
  std::uint32_t part = 0;
  std::string title = {};
  /// What else identifies the episode: its date, the "b" of "S01E02b", or the ".5" of "12.5".
  std::string variant = {};
  bool is_zero = false;  ///< The name says episode 0, as in "S01E00", rather than no number.
};

/// The name of a folder such as "Season 01", "Specials" or "Harbour.Lights.S01.720p".
struct SeasonName {
  FilmName series = {};  ///< The series named before the season. Its title may be empty.
  std::uint32_t season = 0;
};

[[nodiscard]] FilmName read_film_name(std::string_view name);
/// Reads "1993 - Title" or "(1993) Title". Home videos are named like this too, so a match does not
/// show that the video is a film.
[[nodiscard]] std::optional<FilmName> read_name_after_year(std::string_view name);
/// Like `read_film_name`, but dots and underscores become spaces even in an unrecognised name.
[[nodiscard]] FilmName read_series_name(std::string_view name);
/// Reads the forms that only episodes have, such as "S01E02" and "1x02".
[[nodiscard]] std::optional<EpisodeName> read_episode_name(std::string_view name);
/// Reads "Episode 2" and "E02", and with `takes_bare_numbers` also "02 - Title", "[02]" and "1x2".
[[nodiscard]] std::optional<EpisodeName> read_episode_number(std::string_view name,
                                                             bool takes_bare_numbers);
/// Reads an episode named by date, like "Show 2024-03-05" or "Show 05.03.2024". Its season is the
/// year, and its title begins with the date.
[[nodiscard]] std::optional<EpisodeName> read_episode_day(std::string_view name);
[[nodiscard]] std::optional<SeasonName> read_season_name(std::string_view folder);

/// Whether `name` looks like one that a camera, a phone or a messenger gives, such as "IMG_1234".
[[nodiscard]] bool is_camera_name(std::string_view name);
/// Whether two titles are equal, apart from case, accents, spaces, punctuation and "and".
[[nodiscard]] bool is_same_title(std::string_view one, std::string_view other);
/// Whether two titles may name the same series, ignoring case and punctuation: one is empty, adds
/// up to four bytes to the other ("The Office US"), or shortens words to initials.
[[nodiscard]] bool is_related_title(std::string_view one, std::string_view other);
/// Hashes a title's letters and digits as `is_same_title` compares them, or its bytes if it has
/// none. Never zero. It is stored, so changing it requires all videos to be probed again.
[[nodiscard]] std::uint64_t title_hash(std::string_view title, std::uint64_t seed);
/// Hashes an episode title or edition to 32 bits, ignoring case and punctuation. Zero if empty.
[[nodiscard]] std::uint32_t words_hash(std::string_view words);

[[nodiscard]] std::string without_part_numbers(std::string_view path);
/// The film cut that `edition` names, for comparing: "finalcut" for "Final Cut", "" for "2160p".
[[nodiscard]] std::string cut_of(std::string_view edition);
/// Whether the file name `name` is `film`, or extends it and still parses as the same film or
/// episode, as "Up (2009) - 4K" does for "Up (2009)". Both may be in a legacy code page.
[[nodiscard]] bool is_name_of_version(std::string_view name, std::string_view film);

}  // namespace hearth::home
