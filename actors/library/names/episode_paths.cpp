#include "actors/library/names/episode_paths.hpp"

#include "actors/library/names/capture_dates.hpp"
#include "actors/library/names/name_pattern.hpp"
#include "actors/library/names/release_words.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <array>
#include <string>

namespace hearth::home {

namespace {

struct SeasonFolder {
  SeasonName name;
  std::size_t above = 0;
};

/// Finds a folder like "Season 2". Inside a known series it may be further up, or named just "2".
std::optional<SeasonFolder> season_folder_of(const VideoPath& path) {
  static const NamePattern number(R"(^(?:\d\d?|(?:19|20)\d\d)$)");
  for (auto above = path.discs; above <= std::max(path.discs, path.series.value_or(0)); ++above) {
    const auto& folder = path.folder(above);
    if (const auto season = read_season_name(folder.name)) {
      return SeasonFolder{*season, above};
    }
    if (above + 1 == path.series) {
      if (const auto found = number.find(folder.name)) {
        return SeasonFolder{{{}, found->number(0)}, above};
      }
      if (folder.shelf == Shelf::films) {
        return SeasonFolder{{}, above};
      }
    }
  }
  return std::nullopt;
}

/// Strips a series title such as "24" or "The 100", so that it is not read as an episode number.
std::string_view without_series_title(std::string_view name, const NamedFolder& series) {
  const auto title = read_series_name(series.name).title;
  if (title.find_first_of("0123456789") == std::string::npos) {
    return name;
  }
  const auto start = name.starts_with('[') ? name.find(']') + 1 : 0;
  for (auto end = name.find_first_of(" ._", start); end != std::string_view::npos;
       end = name.find_first_of(" ._", end + 1)) {
    if (is_same_title(name.substr(start, end - start), title)) {
      return name.substr(end);
    }
  }
  return name;
}

/// Reads "[Group] Quay [576]" as an episode, although its only number looks like a picture's
/// height. Nothing but the series' title may precede it. The usual heights also need a group's
/// name.
std::optional<EpisodeName> numbered_like_height(std::string_view name, const NamedFolder& series,
                                                bool names_group) {
  // With a further height at the end, the name's own is left to be read as a number.
  auto read = without_picture_height(name) == name
                  ? std::nullopt
                  : read_episode_number(std::string(name) + "[720]", true);
  if (!read) {
    return std::nullopt;
  }
  const auto& title = read->series.title;
  const bool is_usual =
      std::ranges::count(std::array{480U, 720U, 1080U, 2160U}, read->episode) != 0;
  const bool follows_series =
      title.empty() || is_same_title(title, read_series_name(series.name).title);
  return follows_series && (names_group || !is_usual) ? read : std::nullopt;
}

/// Reads "Episode 2" or a daily show's date from a video that is in no series or season folder.
std::optional<EpisodeName> episode_outside_series(const VideoPath& path) {
  const auto& folder = path.folder(path.discs);
  if (path.film.year == 0 && folder.shelf == Shelf::none && path.shelf() != Shelf::films) {
    const bool is_shelved = path.folder(path.discs + 1).shelf == Shelf::series;
    auto read = read_episode_number(path.name, is_shelved);
    if (read && (is_shelved || read->series.title.empty() ||
                 is_same_title(read->series.title, read_series_name(folder.name).title))) {
      return read;
    }
  }
  const bool may_be_daily =
      path.shelf() == Shelf::series || (path.shelf() == Shelf::none && path.film.is_release);
  const auto daily = may_be_daily ? read_episode_day(path.name) : std::nullopt;
  return daily && !daily->series.title.empty() && path.film.year == 0 ? daily : std::nullopt;
}

/// The number of the folder like "Disc 2" that the video lies in, or zero.
std::uint32_t disc_number_of(const VideoPath& path) {
  static const NamePattern number(R"(\d+$)");
  for (std::size_t above = 0; above < path.discs; ++above) {
    if (const auto found = number.find(path.folder(above).name)) {
      return found->number(0);
    }
  }
  return 0;
}

/// Finds the series' folder, if any. `own` is the series name from the file or its season folder.
SeriesFolder series_folder_of(const VideoPath& path, const FilmName& own) {
  const auto season = season_folder_of(path);
  const auto above = season ? season->above + 1 : path.discs;
  const auto described = [&path](std::size_t which) {
    const auto name = read_series_name(path.folder(which).name);
    return SeriesFolder{std::string(path.folder(which).path), name.title, name.year};
  };
  const auto& folder = path.folder(above);
  const bool is_plain_season = season && season->name.series.title.empty();
  const bool is_named_so = is_same_title(own.title, described(above).title) ||
                           (is_plain_season && folder.shelf == Shelf::none && !folder.path.empty());
  if (path.series && !read_season_name(path.folder(*path.series).name) &&
      !read_episode_name(path.folder(*path.series).name)) {
    // The series is the inner folder in "TV/Kids/Show/Season 1", but not in "TV/Show/Show.720p".
    const bool is_further_down =
        above < *path.series && is_named_so && folder.shelf == Shelf::none &&
        !read_film_name(folder.name).is_release &&
        !is_same_title(described(above).title, described(*path.series).title);
    return described(is_further_down ? above : *path.series);
  }
  if ((!is_named_so && !own.title.empty()) || read_episode_name(folder.name) ||
      (folder.shelf != Shelf::none && folder.shelf != Shelf::extras)) {
    return {};
  }
  return described(above);
}

/// Makes the hashes by which several files of one episode are listed as a single item. If the
/// season is uncertain, the folder is hashed too, because a wrong merge would hide an episode.
CardKeys episode_keys(const VideoPath& path, const VideoEvidence& evidence, const EpisodeName& read,
                      const SeriesFolder& series) {
  if (read.episode == 0 && read.variant.empty() && !read.is_zero) {
    return {};
  }
  const bool is_daily = read.episode == 0 && !read.is_zero;
  const bool is_in_season =
      (read.series.title.empty() || is_same_title(read.series.title, series.title)) &&
      !series.title.empty() &&
      (path.folder().path == series.path ||
       read_season_name(path.folder().name).value_or(SeasonName{}).season != 0);
  const bool states_season = read_episode_name(path.name).value_or(EpisodeName{}).season ||
                             (is_daily && path.discs == 0) || is_in_season;
  const auto place = states_season ? std::string_view() : path.folder().path;
  auto film = stable_hash(read.variant, stable_hash(place));
  if (!states_season || !is_related_title(read.series.title, series.title)) {
    film = title_hash(read.series.title, film);
  }
  static const NamePattern placeholder(R"(^episode[ .#\d]+$)");
  const auto words = read_trailing_words(read.title.substr(is_daily ? read.variant.size() : 0));
  // "Morning Edition" looks like a film cut, but for a daily show it is part of the episode title.
  const auto title = is_daily ? words.label + words.cut : words.label;
  return {.film = film | 1U,
          .version = stable_hash(without_part_numbers(evidence.path)),
          .label = placeholder.find(title) ? 0 : words_hash(title),
          .cut = words_hash(words.cut),
          .is_episode_zero = read.is_zero};
}

}  // namespace

std::optional<EpisodeName> episode_by_path(const VideoPath& path, const VideoEvidence& evidence) {
  const auto& folder = path.folder(path.discs);
  const auto season = season_folder_of(path);
  const auto& above = path.folder(season ? season->above + 1 : path.series.value_or(path.discs));
  const bool is_season =
      season && (season->name.season != 0 || read_film_name(above.name).year != 0 ||
                 path.shelf() == Shelf::series || folder.name.find('0') != std::string::npos);
  const bool is_in_series = path.is_episode || (is_season && path.shelf() != Shelf::family);
  auto read = read_episode_name(path.name);
  if (!read && path.film.year == 0 && evidence.is_alone) {
    read = read_episode_name(folder.name);  // A download's file name may be random.
  }
  if (!read && !is_in_series) {
    read = episode_outside_series(path);
  } else if (!read) {
    const auto name = without_series_title(path.name, above);
    read = read_episode_number(name, true);
    read = read ? read : read_episode_day(name);
    read = read ? read : numbered_like_height(name, above, path.name.starts_with('['));
  }
  if (!read && is_in_series) {
    const bool is_tidied = path.film.is_understood() && !time_in_name(path.name);
    read = EpisodeName{.title = is_tidied ? path.film.title : path.name};
    if (path.film.year != 0 && !season) {
      read->season = 0;  // An unnumbered film in a series' folder goes into "Specials".
    }
  }
  if (read && season && (!read->season || read->episode == 0)) {
    const auto number = season->name.season;
    read->season = read->season && read->variant.empty() ? read->season : number;
    if (number != 0 && read->episode / 100 == number && read->episode % 100 != 0) {
      read->episode %= 100;  // "102" is the second episode of season 1.
      read->last_episode %= 100;
    }
  }
  return read;
}

SeriesFolder describe_as_episode(const VideoPath& path, const VideoEvidence& evidence,
                                 const EpisodeName& read, Item& video) {
  auto& facts = video.details.film;
  const auto stated = evidence.nfo ? evidence.nfo->details.film : facts;
  const bool takes_stated = read.episode == 0 && stated.episode != 0;
  facts.season = takes_stated ? stated.season : read.season.value_or(1);
  facts.episode = takes_stated ? stated.episode : read.episode;
  facts.last_episode = std::max(read.last_episode, stated.last_episode);
  facts.part = read.part;
  // A name like "S01E05" and an NFO file count through the season, whatever the disc.
  const bool counts_through = takes_stated || read_episode_name(path.name);
  video.details.disc = counts_through ? 0 : disc_number_of(path);
  if (facts.season == 0) {
    facts.before_season = stated.before_season;
    facts.before_episode = stated.before_episode;
  }
  // A numbered episode takes its title from the file name, as title tags often hold a release name.
  if (!read.title.empty() &&
      (read.episode != 0 || read.is_zero || !read.variant.empty() || video.title.empty())) {
    video.title = read.title;
  } else if (video.title.empty() || read_episode_name(video.title) ||
             read_film_name(video.title).is_release) {
    const auto disc = video.details.disc;
    const auto start = disc == 0 ? "Episode " : "Disc " + std::to_string(disc) + ", episode ";
    video.title = facts.episode == 0 && !read.is_zero
                      ? path.name
                      : start + std::to_string(facts.episode) + read.variant;
  }
  const auto season = read_season_name(path.folder().name);
  auto own = season && !season->series.title.empty() ? season->series : read.series;
  if (const auto release =
          own.title.empty() ? read_episode_name(path.folder().name) : std::nullopt) {
    own = release->series;
  }
  auto folder = series_folder_of(path, own.title.empty() ? FilmName{stated.series} : own);
  if (!stated.series.empty()) {
    own.title = stated.series;
  }
  if (own.title.empty() && path.folder().shelf == Shelf::series) {
    own = read.episode == 0 && read.variant.empty() ? read_series_name(path.name) : own;
  }
  facts.series = own.title.empty() ? read_series_name(path.folder().name).title : own.title;
  facts.series_year = own.year;
  facts.keys = episode_keys(path, evidence, read, folder);
  if (const auto& nfo = evidence.series_nfo) {
    const auto name = read_series_name(path.folder(path.series.value_or(0)).name);
    folder = *nfo;
    folder.title = nfo->title.empty() ? name.title : read_film_name(nfo->title).title;
    folder.year = nfo->year == 0 ? name.year : nfo->year;
  }
  auto& keys = facts.keys;
  if (!folder.title.empty()) {
    add_ids(split_path(folder.path.empty() ? evidence.folder : folder.path).second, keys.ids);
  }
  keys.are_ids_in_path = keys.ids != WorkIds{};
  if (!keys.are_ids_in_path) {
    add_ids(folder.credits, keys.ids);
  }
  return folder;
}

}  // namespace hearth::home
