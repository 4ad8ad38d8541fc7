#include "actors/library/names/video_roles.hpp"

#include "actors/library/names/capture_dates.hpp"
#include "actors/library/names/episode_paths.hpp"
#include "actors/library/names/film_names.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/name_pattern.hpp"
#include "actors/library/names/release_words.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <cstdint>
#include <type_traits>
#include <utility>

namespace hearth::home {

namespace {

std::optional<NameMatch> find_extra_suffix(std::string_view name) {
  static const NamePattern suffix(
      R"((?:(?:^|[._-]| - )(trailer|sample|featurette|behindthescenes|deletedscene|deleted|)"
      R"(^rarbg(?:\.com)?|^etrg)|)"
      R"((?:-(?:scene|clip|interview|short|other|extra)| trailer| sample))[ _-]?\d{0,2}$)");
  return suffix.find(name);
}

/// Turns a name such as "Red Desert-trailer2" into "Red Desert – Trailer 2".
std::string title_of_extra(std::string_view name) {
  static const NamePattern kind_and_number(R"(^[ ._-]*([a-z]+)[ _-]?(\d*)$)");
  const auto suffix = find_extra_suffix(name);
  const auto parts = suffix ? kind_and_number.find(suffix->groups[0]) : std::nullopt;
  if (!suffix || !parts) {
    return std::string(name);
  }
  auto kind = ascii_lower(parts->groups[1]);
  if (kind == "behindthescenes") {
    kind = "behind the scenes";
  } else if (kind.starts_with("deleted")) {
    kind = "deleted scene";
  }
  // Capitalises only ASCII, since the case-insensitive pattern also matches letters such as "ſ".
  if (kind.front() >= 'a' && kind.front() <= 'z') {
    kind.front() = static_cast<char>(kind.front() - 'a' + 'A');
  }
  if (!parts->groups[2].empty()) {
    kind.append(" ").append(parts->groups[2]);
  }
  const auto subject = read_film_name(suffix->before).title;
  return subject.empty() ? kind : subject + " – " + kind;
}

/// Whether a file of a DVD or Blu-ray is bonus material: a menu, or a title under ten minutes. For
/// a Blu-ray film with a known main playlist, it is any clip outside that playlist.
bool is_disc_extra(const VideoPath& path, const VideoEvidence& evidence, const Item& video) {
  static const NamePattern menu(R"(^(?:video_ts|vts_\d\d_0)$)");
  static const NamePattern title(R"(^(?:vts_\d\d_1|\d{5})$)");
  if (evidence.place_in_playlist && !path.is_episode) {
    return *evidence.place_in_playlist == 0;
  }
  return menu.find(path.name) ||
         (path.discs != 0 && title.find(path.name) && video.duration_ms < feature_film_ms_min / 4);
}

/// Whether a word like "trailer" ends an episode's title ("S03E03 - The Trailer"), and so does not
/// mark bonus material ("S03E03-trailer").
bool ends_title_of_episode(const VideoPath& path, const NameMatch& suffix) {
  static const NamePattern worded(R"((?:[ ._-](?:the|an?)[ ._-]|[ ._-](?-i:[A-Z]))\w+$)");
  auto episode = read_episode_name(suffix.before);
  if (!episode && (path.is_episode || read_season_name(path.folder().name))) {
    episode = read_episode_number(suffix.before, true);
  }
  return episode && !read_film_name(suffix.before).is_release &&
         (suffix.groups[0].starts_with(' ') || (!episode->title.empty() && worded.find(path.name)));
}

bool is_extra_video(const VideoPath& path) {
  const auto is_production = [&](const NamedFolder& folder) {
    return read_film_name(folder.name).is_understood() || read_season_name(folder.name) ||
           (path.series && folder.path.starts_with(path.folder(*path.series).path));
  };
  // An ambiguous ending, as in "The-Big-Short" or "Boat trailer", marks an extra only if the name
  // before it or the folder looks like a film or a series.
  if (const auto suffix = find_extra_suffix(path.name);
      suffix && !ends_title_of_episode(path, *suffix) &&
      (!suffix->groups[1].empty() || read_film_name(suffix->before).is_understood() ||
       (is_production(path.folder()) &&
        !is_same_title(path.name, read_film_name(path.folder().name).title)))) {
    return true;
  }
  if (path.name.starts_with("sample-") && path.film.is_release) {
    return true;
  }
  // An episode of the series named "Extras" is not an extra.
  if (const auto episode = read_episode_name(path.name);
      episode && shelf_named(episode->series.title) == Shelf::extras) {
    return false;
  }
  const bool is_season = read_season_name(path.folder().name).has_value();
  return path.folder().shelf == Shelf::extras ||
         (path.folder(1).shelf == Shelf::extras && (!is_season || is_production(path.folder(2)))) ||
         (path.folder().shelf == Shelf::maybe_extras && is_production(path.folder(1)));
}

/// A film's name as read from its path. `version` is equal for the parts (CD1, CD2) of one copy.
struct PathName {
  FilmName name;
  std::string version;
  bool shows_part = true;  ///< Whether ", part N" is added to the title. Not for Blu-ray clips.
};

/// Names a numbered file of a disc or a rip, such as "VTS_01_1" or "title01", after its folder.
std::optional<PathName> name_on_disc(const VideoPath& path, const VideoEvidence& evidence) {
  static const NamePattern numbered(R"(^(?:vts_(\d\d)_(\d)|(\d{5})|(?:.*_t|title ?)(\d\d))$)");
  const auto& folder = path.folder(path.discs);
  const auto found = numbered.find(path.name);
  if (!found || folder.shelf != Shelf::none || path.film.year != 0) {
    return std::nullopt;
  }
  PathName read{read_film_name(folder.name), std::string(path.folder().path)};
  read.name.is_release = true;
  if (!found->groups[1].empty()) {
    read.name.part = found->number(2);
    read.version += found->groups[1];
    if (!evidence.is_alone) {
      read.name.edition = "Title " + std::to_string(found->number(1));
    }
  } else if (!found->groups[3].empty()) {
    read.name.part = evidence.place_in_playlist.value_or(found->number(3) + 1);
    read.shows_part = false;
  } else if (!evidence.is_alone) {
    read.name.edition = "Title " + std::to_string(found->number(4) + 1);
  }
  return read;
}

/// Whether to prefer the folder's title to that of a file named like "red.desert.2021.x264".
bool is_release_in_own_folder(const VideoPath& path, const FilmName& folder, bool is_alone) {
  const auto& own = path.film;
  const auto without_group = std::string_view(own.title).substr(own.title.find('-') + 1);
  const bool is_same = is_same_title(own.title, folder.title) ||
                       (folder.year != 0 && is_same_title(without_group, folder.title));
  return own.is_understood() && path.name.find(' ') == std::string::npos &&
         (folder.year == 0 ? is_same && folder.title.find(' ') != std::string::npos
                           : folder.year == own.year && (is_same || is_alone));
}

/// Reads the film's name from its file, or from its own folder, whose name is often better.
PathName film_name_of(const VideoPath& path, const VideoEvidence& evidence) {
  static const NamePattern disc_folder(R"(^\D+(\d\d?)$)");
  if (auto on_disc = name_on_disc(path, evidence)) {
    return std::move(*on_disc);
  }
  const auto& folder = path.folder(path.discs);
  const auto outer = folder.shelf == Shelf::none ? read_film_name(folder.name) : FilmName{};
  const auto disc = path.discs == 0 ? std::nullopt : disc_folder.find(path.folder().name);
  PathName read{path.film, without_part_numbers(evidence.path)};
  auto& name = read.name;
  if (const auto bare = disc_folder.find(path.name);
      bare && shelf_named(path.name) == Shelf::disc) {
    name.part = bare->number(1);
  }
  // A file in a disc folder is a part of the film that the folder above names, unless it has
  // another title of its own, as "Box/Disc 2/Another Film.avi" does.
  const bool is_on_its_disc = disc && !outer.title.empty() &&
                              (name.title.size() <= 3 || is_same_title(name.title, outer.title));
  const bool says_little = outer.year != 0 || (!outer.title.empty() && name.part != path.film.part);
  const bool takes_folder = (evidence.is_alone && name.year == 0 && says_little) ||
                            is_release_in_own_folder(path, outer, evidence.is_alone);
  if (takes_folder || is_on_its_disc) {
    name.title = outer.title;
    name.year = std::max(name.year, outer.year);
    name.edition = name.edition.empty() ? outer.edition : name.edition;
    name.is_release = true;
    if (const auto part = disc ? disc->number(1) : outer.part; name.part == 0 && part != 0) {
      name.part = part;
      read.version = without_part_numbers(path.folder().path) + '.' + name.edition;
    }
  }
  return read;
}

/// Adds edition, label and database ids to `facts.keys`, to tell apart films of one title and year.
void add_film_evidence(const VideoPath& path, const VideoEvidence& evidence, const FilmName& name,
                       FilmFacts& facts) {
  static const NamePattern numbered(
      R"((?:19|20)\d\d[)\]]?(?: - |[ ._-]+(?:e|ep|episode|vol|volume|chapter|day|night|round|)"
      R"(stage|week|game|lesson|tape)[ ._]*))"
      R"((?!480|576|720|\d\d\b[ .]?(?:bit|fps))(\d{1,3})(?![\p{L}\d]|\.\d\b))");
  static const NamePattern plain_title(R"(^(?!(?:movie|film|video|main)$)[\p{L}' ]+$)");
  const auto& folder = path.folder(path.discs);
  const auto outer = folder.shelf == Shelf::none ? read_film_name(folder.name) : FilmName{};
  const bool has_title = is_same_title(outer.title, name.title);
  const bool has_year = outer.year == name.year;
  auto words = read_trailing_words(name.rest);
  const auto outer_words = read_trailing_words(has_title ? outer.rest : "");
  auto& keys = facts.keys;
  if (has_title && has_year && outer_words.label.empty()) {
    keys.own_folder_depth = static_cast<std::uint8_t>(path.discs + 1);
    if (name.part == 0 && plain_title.find(path.name) && !is_same_title(path.name, name.title)) {
      words.label = path.name;  // Tells "Party.mkv" from "Vows.mkv" in "Wedding (2019)/".
    }
  } else if (words.label = words.label.empty() ? outer_words.label : words.label;
             !words.label.empty()) {
    keys.film = title_hash(words.label, keys.film);
    facts.edition = facts.edition.empty() ? read_series_name(words.label).title : facts.edition;
  }
  // Doubtful words keep two files apart only if both have some, so they are no part of `keys.film`.
  keys.label =
      words_hash(words.label + (words.doubtful.empty() ? outer_words.doubtful : words.doubtful));
  const auto& stated = evidence.nfo ? evidence.nfo->details.film : FilmFacts{};
  const bool is_tagged = name.is_edition_tagged || (has_title && outer.is_edition_tagged);
  for (const auto& cut : {is_tagged ? name.edition + outer.edition : cut_of(name.edition),
                          words.cut, outer_words.cut, stated.edition}) {
    keys.cut = keys.cut == 0 ? words_hash(cut) : keys.cut;
  }
  add_ids(path.name, keys.ids);
  // Numbered videos such as "Course (2020) - 02 Basics" or "... Vol. 2" are separate films, not
  // copies of one film, even if they share a folder or an NFO file.
  if (const auto found = numbered.find(path.name); found && name.part == 0) {
    keys.film = stable_hash(keys.film, found->number(1)) | 1U;
    return;
  }
  if (evidence.is_alone ? has_title || has_year : has_title && (has_year || outer.year == 0)) {
    add_ids(folder.name, keys.ids);
  }
  add_ids(stated.credits, keys.ids);
}

/// Sets a film's title, year and grouping hashes. Returns whether its title may get ", part N".
bool describe_as_film(const VideoPath& path, const VideoEvidence& evidence, Item& video) {
  auto [name, version, shows_part] = film_name_of(path, evidence);
  if (name.year == 0) {
    auto dated = read_name_after_year(path.name);
    if (!dated && evidence.is_alone) {
      dated = read_name_after_year(path.folder(path.discs).name);
    }
    if (dated) {
      name.title = dated->title;
      name.year = dated->year;
    }
  }
  if (name.is_understood()) {
    video.title = name.title;
  }
  auto& facts = video.details.film;
  video.details.year = name.year != 0 ? name.year : video.details.year;
  facts.edition = name.edition;
  facts.part = name.part;
  // Title and year identify a film in any folder, and a title alone only within its folder. Title
  // tags are ignored, because many files have the same advertisement as their title.
  if (const auto& nfo = evidence.nfo; name.year == 0 && nfo && nfo->details.year != 0) {
    facts.keys.film = title_hash(nfo->title.empty() ? name.title : nfo->title, nfo->details.year);
  } else {
    const auto place = stable_hash(path.folder(path.discs).path, stable_hash(evidence.folder));
    facts.keys.film = title_hash(name.title, name.year != 0 ? name.year : place);
  }
  add_film_evidence(path, evidence, name, facts);
  facts.keys.version = stable_hash(version);
  return shows_part;
}

/// Whether the video is a home video and not a film. The caller has ruled out extras and episodes.
bool is_family_clip(const VideoPath& path, const VideoEvidence& evidence, const Item& video) {
  if (path.film.year != 0 && path.film.is_release) {
    return false;
  }
  if (const auto shelf = path.shelf(); shelf != Shelf::none) {
    return shelf == Shelf::family;
  }
  const auto& details = video.details;
  if (film_name_of(path, evidence).name.is_understood() || !details.subtitles.empty()) {
    return false;
  }
  const bool is_phone_format =
      details.container == "mp4" || details.container == "mov" || details.container == "3gp";
  return evidence.is_among_photos || details.video_codec == "dvvideo" ||
         (video.duration_ms < feature_film_ms_min &&
          (time_in_name(path.name) || time_in_name(path.folder().name) ||
           (is_phone_format && (video.taken_at_s || video.height > video.width))));
}

void take_nfo(const Item& nfo, Item& video) {
  const auto take = [](auto& value, const auto& stated) {
    value = stated != std::remove_cvref_t<decltype(stated)>() ? stated : value;
  };
  take(video.title, nfo.title);
  take(video.details.year, nfo.details.year);
  take(video.details.genre, nfo.details.genre);
  take(video.details.film.plot, nfo.details.film.plot);
  take(video.details.film.edition, nfo.details.film.edition);
  take(video.details.film.credits, nfo.details.film.credits);
  take(video.details.film.viewing, nfo.details.film.viewing);
  for (const auto& [name, value] : nfo.details.tags) {
    video.details.tags[name] = value;
  }
}

}  // namespace

SeriesFolder identify_video(const VideoEvidence& evidence, Item& video) {
  static const NamePattern title_of_part(R"(\bpart \d+$)");
  const VideoPath path(evidence);
  auto& facts = video.details.film;
  const auto stated = evidence.nfo ? evidence.nfo->details.film.role : VideoRole::none;
  const bool is_from_camera = stated == VideoRole::none && !read_episode_name(path.name) &&
                              (facts.role == VideoRole::clip || evidence.is_from_takeout ||
                               (path.film.year == 0 && is_camera_name(path.name)));
  auto episode = stated == VideoRole::film ? std::nullopt : episode_by_path(path, evidence);
  if (!episode && (evidence.nfo ? stated : facts.role) == VideoRole::episode) {
    episode = EpisodeName{};
  }
  SeriesFolder series;
  bool shows_part = true;
  if (!is_from_camera && path.shelf() != Shelf::family &&
      (is_extra_video(path) || is_disc_extra(path, evidence, video))) {
    facts = {.role = VideoRole::extra, .plot = facts.plot};
    if (video.title.empty()) {
      video.title = title_of_extra(path.name);
    }
  } else if (!is_from_camera && episode) {
    facts.role = VideoRole::episode;
    series = describe_as_episode(path, evidence, *episode, video);
  } else if (is_from_camera || (!evidence.nfo && is_family_clip(path, evidence, video))) {
    facts = {.role = VideoRole::clip};
  } else {
    facts = {.role = VideoRole::film, .plot = facts.plot};
    shows_part = describe_as_film(path, evidence, video);
  }
  facts.keys.is_complete = facts.role == VideoRole::film || facts.role == VideoRole::episode;
  if (evidence.nfo) {
    take_nfo(*evidence.nfo, video);
  }
  if (video.title.empty()) {
    video.title = path.name;
  }
  if (facts.part != 0 && shows_part && !title_of_part.find(video.title)) {
    video.title += ", part " + std::to_string(facts.part);
  }
  if (facts.role == VideoRole::episode ||
      (facts.role == VideoRole::film && video.details.year != 0 && video.title != path.name)) {
    video.taken_at_s.reset();  // The tag holds the file's creation time, not the film's date.
    video.details.utc_offset_min = 0;
  }
  return series;
}

bool holds_one_film(std::string_view folder_name, const std::vector<std::string_view>& videos) {
  static const NamePattern piece(R"(^(?:(vts_\d\d)_[1-9]|(?:cd|dis[ck]|part)[ ._-]?\d\d?)$)");
  static const NamePattern menu(R"(^(?:video_ts|vts_\d\d_0)$)");
  std::optional<std::string> title;
  for (const auto file : videos) {
    const auto name = display_name(name_stem(file));
    if (const auto suffix = find_extra_suffix(name);
        menu.find(name) || (suffix && (videos.size() > 1 || !suffix->groups[1].empty()))) {
      continue;
    }
    const auto numbered = piece.find(name);
    const auto read = numbered ? std::string(numbered->groups[1]) : read_film_name(name).title;
    if (!is_same_title(title.value_or(read), read) || is_camera_name(name) ||
        read_episode_name(name)) {
      return false;
    }
    title = read;
  }
  return title && !read_season_name(display_name(folder_name));
}

bool is_extra_name(std::string_view name) {
  const auto suffix = find_extra_suffix(name);
  return suffix && (!suffix->groups[1].empty() || read_film_name(suffix->before).is_understood());
}

}  // namespace hearth::home
