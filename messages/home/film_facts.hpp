#pragma once
// What a video is in the library of films. The rules are in docs/dev/formats/films.md.

#include "messages/base/ids.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace hearth::home {

inline constexpr std::size_t plot_bytes_max = 2048;
inline constexpr std::size_t cast_max = 30;
inline constexpr std::size_t film_ratings_max = 8;
inline constexpr std::size_t motion_bytes_max = std::size_t{64} << 20U;
inline constexpr std::size_t shot_files_max = 16;
inline constexpr std::size_t film_facets_max = 1000;

/// Numbers are stored: append only.
enum class VideoRole : std::uint8_t {
  none = 0,  ///< No video, or one that an older version has read.
  film = 1,
  episode = 2,
  extra = 3,   ///< A trailer, a sample or bonus material.
  clip = 4,    ///< One of the family's own recordings.
  motion = 5,  ///< The video of a Live Photo. It is stored as a clip.
};

/// The numbers of a film or a series in public databases. Zero: unknown.
struct WorkIds {
  std::uint32_t tvdb = 0;
  std::uint32_t tmdb = 0;
  std::uint32_t imdb = 0;
  friend bool operator==(const WorkIds&, const WorkIds&) = default;
};

/// CardKeys tell which videos are one film or one episode. They are stored, and are in no answer.
struct CardKeys {
  std::uint64_t film = 0;     ///< A hash that all its files share. Zero: the video stands alone.
  std::uint64_t version = 0;  ///< A hash that the parts of one version share.
  /// The ids of the series and the season in which an earlier release listed an episode.
  ItemId former_series = {};
  ItemId former_season = {};
  WorkIds ids = {};  ///< Of a film, or of an episode's series. A lookup is a guess, and gives none.
  /// A hash of an episode's title, or of the words after a film's year that name no copy or cut.
  std::uint32_t label = 0;
  std::uint32_t cut = 0;  ///< A hash of a name such as "Final Cut".
  /// How far up the folder lies that is named after the film. One: it holds the file. Zero: none.
  std::uint8_t own_folder_depth = 0;
  bool are_ids_in_path = false;  ///< They are not from an NFO file.
  bool is_episode_zero = false;  ///< It is named like "S01E00", and does not lack a number.
  bool is_complete =
      false;  ///< False if a release before 0.6 read it, which left out `ids` and on.
  friend bool operator==(const CardKeys&, const CardKeys&) = default;
};

/// Work is the evidence of what a file shows. Its hashes are zero where nothing is known.
/// actors/library/works/film_work.hpp weighs it.
struct Work {
  std::uint64_t name = 0;    ///< Of a film's title and year, of a season, or of a song's tags.
  std::uint64_t season = 0;  ///< Of an episode: the part of `name` that is not its series.
  WorkIds ids = {};
  std::uint32_t first = 0;  ///< This and `last` are the episodes in the file, or zero.
  std::uint32_t last = 0;
  std::uint32_t label = 0;  ///< This and `cut` are those of `CardKeys`.
  std::uint32_t cut = 0;
  std::uint32_t part = 0;
  std::uint64_t own_folder = 0;  ///< The path of the film's or the series' own folder.
  std::uint64_t place = 0;       ///< The path of the folder in which a better copy would be filed.
  std::uint64_t length_ms = 0;   ///< Of the film, or of each episode. A part does not tell it.
  friend bool operator==(const Work&, const Work&) = default;
};

struct CastMember {
  std::string name = {};
  std::string role = {};
  friend bool operator==(const CastMember&, const CastMember&) = default;
};

/// What critics or an audience think of a film, such as 7.8 of 10.
struct FilmRating {
  std::string source = {};  ///< In lower case, such as "imdb" or "tmdb". It may be empty.
  std::uint32_t value_tenths = 0;
  std::uint32_t best = 0;  ///< The highest value of its scale.
  std::uint32_t votes = 0;
  friend bool operator==(const FilmRating&, const FilmRating&) = default;
};

/// FilmCredits are what an NFO file says about a film, an episode or a series, besides its plot.
struct FilmCredits {
  std::vector<CastMember> cast = {};     ///< The first `cast_max`.
  std::string directors = {};            ///< Joined by "; ".
  std::vector<FilmRating> ratings = {};  ///< At most `film_ratings_max`.
  std::string age_rating = {};           ///< Such as "PG-13" or "12".
  std::string collection = {};           ///< Kodi calls it a movie set.
  std::string tmdb_id = {};
  std::string imdb_id = {};
  friend bool operator==(const FilmCredits&, const FilmCredits&) = default;
};

/// What another program's user has marked of a video, by its NFO file. No answer carries it.
struct StatedViewing {
  std::uint32_t play_count = 0;  ///< At least 1 if it is marked as watched.
  std::int64_t played_at_ms = 0;
  std::uint64_t position_ms = 0;
  std::uint8_t rating = 0;  ///< Stars, or zero for none.
  bool is_favourite = false;
  friend bool operator==(const StatedViewing&, const StatedViewing&) = default;
};

/// The video inside a motion photo. Its `ItemDetails::picture` and `sounds` are the photo's.
struct EmbeddedMotion {
  std::uint64_t offset = 0;
  std::uint32_t size = 0;  ///< At most `motion_bytes_max`. Zero: there is no video.
  std::uint32_t duration_ms = 0;
  std::uint32_t width = 0;
  std::uint32_t height = 0;
  std::uint32_t video_level = 0;
  std::uint32_t bit_depth = 0;
  std::string video_codec = {};
  friend bool operator==(const EmbeddedMotion&, const EmbeddedMotion&) = default;
};

/// FilmFacts describe a video, a series or a season. A stored video has only what its own name,
/// its own folder and its own NFO file say, because whoever sees the video may see those.
struct FilmFacts {
  VideoRole role = VideoRole::none;
  std::string plot = {};     ///< At most `plot_bytes_max`.
  std::string edition = {};  ///< What tells the versions of a film apart, such as "Final Cut".
  std::string series = {};   ///< The title of the series of an episode or a season.
  CardKeys keys = {};
  std::uint32_t series_year = 0;
  std::uint32_t season = 0;        ///< Of an episode or a season. Zero holds the specials.
  std::uint32_t episode = 0;       ///< Zero: it has no number.
  std::uint32_t last_episode = 0;  ///< Of a file with several episodes, and otherwise zero.
  std::uint32_t part = 0;          ///< Of a film or an episode in several files, from 1.
  /// The episode before which a special is watched. Season zero: its NFO file gives it no place.
  std::uint32_t before_season = 0;
  std::uint32_t before_episode = 0;
  FilmCredits credits = {};
  StatedViewing viewing = {};
  EmbeddedMotion motion = {};  ///< Of a photo, and of the item that stands for its video.
  friend bool operator==(const FilmFacts&, const FilmFacts&) = default;
};

/// SeriesFolder is what the folder of an episode's series says. It may lie above a shared folder,
/// and is then not shown.
struct SeriesFolder {
  std::string path = {};   ///< In the media folder.
  std::string title = {};  ///< Empty: the episode is in no such folder.
  std::uint32_t year = 0;
  std::string plot = {};
  std::string genre = {};
  FilmCredits credits = {};
  friend bool operator==(const SeriesFolder&, const SeriesFolder&) = default;
};

/// How far the caller is in a series or a season. It is personal data.
struct WatchProgress {
  std::uint32_t watched_count = 0;
  ItemId up_next = {};  ///< The episode to play now. Zero: all are watched.
  friend bool operator==(const WatchProgress&, const WatchProgress&) = default;
};

/// A genre or a collection, and how many members of a list have it.
struct FilmFacet {
  std::string name = {};
  std::uint32_t count = 0;
  friend bool operator==(const FilmFacet&, const FilmFacet&) = default;
};

/// The items that belong to a video, a photo, a series or a season. Zero: there is none.
struct FilmContext {
  ItemId series = {};  ///< Of an episode or a season.
  ItemId season = {};  ///< Of an episode.
  ItemId next = {};    ///< The episode that follows an episode, or the next part of a film.
  ItemId motion = {};  ///< The video of a Live Photo.
  /// The file whose thumbnail is the poster. An episode has that of its season or series.
  ItemId poster = {};
  ItemId backdrop = {};             ///< The fan art of a film or a series.
  std::uint32_t episode_count = 0;  ///< Of a series or a season.
  WatchProgress progress = {};
  /// Of a photo: the other files of its shot, such as a RAW file or the original of an edit.
  std::vector<ItemId> other_files = {};
  ItemId shot = {};         ///< Of such a file: the photo that stands for it in the timeline.
  bool has_filter = false;  ///< Of a view that takes a `FilmFilter`, with these values:
  std::vector<FilmFacet> genres = {};
  std::vector<FilmFacet> collections = {};
  std::vector<FilmFacet> years = {};
  std::vector<FilmFacet> age_ratings = {};
  std::uint16_t poster_stamp = 0;  ///< It changes when `poster` looks different. Zero: unknown.
  std::uint16_t backdrop_stamp = 0;
  friend bool operator==(const FilmContext&, const FilmContext&) = default;
};

}  // namespace hearth::home
