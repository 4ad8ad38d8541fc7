#include "actors/library/film_names.hpp"

#include "actors/library/name_pattern.hpp"
#include "actors/library/text_folding.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::uint32_t episodes_in_file_max = 10;

/// Drops the separators around a part of a name, and turns those that stand for spaces into spaces.
std::string tidy_words(std::string_view part) {
  part.remove_prefix(std::min(part.size(), part.find_first_not_of(" ._-])")));
  std::string words(part.substr(0, part.find_last_not_of(" _-,[(") + 1));
  std::ranges::replace(words, '_', ' ');
  if (words.find(' ') == std::string::npos) {
    std::ranges::replace(words, '.', ' ');
  } else if (words.ends_with('.') && !part.ends_with(' ')) {
    words.pop_back();
  }
  words.erase(words.find_last_not_of(" -") + 1);
  return words;
}

/// Finds the first word that describes the copy, and not the film.
std::optional<NameMatch> find_release_word(std::string_view name) {
  static const NamePattern word(
      R"([ ._\[(-](?:(?:480|576|720|1080|2160)[pi]|4k|uhd|blu-?ray|(?:b[dr]|dvd|hd|tv|web)-?rip|)"
      R"(dvd(?:scr|[59])|web-?dl|[hps]dtv|remux|x26[45]|xvid|divx|)"
      R"((?-i:PROPER|REPACK|[Ii]NTERNAL|WEB|MULT[Ii]|GERMAN|FRENCH|German\.DL)))"
      R"((?![\p{L}\d]))");
  return word.find(name);
}

/// Takes out the tags of Plex and Jellyfin, and the name of a group or a site at the start.
std::string without_name_tags(std::string_view name, FilmName& read) {
  static const NamePattern tag(
      R"( ?[{\[](?:(edition)|(?:imdb|tmdb|tvdb)(?:id)?)[-=]([^}\]]*)[}\]])");
  static const NamePattern source(R"(^(?:\[[^\]]*\]|www\.\S+ -)[ ._-]*(?=\p{L}))");
  std::string rest(name);
  while (const auto found = tag.find(rest)) {
    read.is_release = true;
    if (!found->groups[1].empty()) {
      read.edition = found->groups[2];
    }
    rest = std::string(found->before).append(found->after);
  }
  const auto found = source.find(rest);
  return found ? std::string(found->after) : rest;
}

/// A year without brackets may belong to the title, as in "Summer 1993" and "Blade Runner 2049".
std::optional<NameMatch> find_release_year(std::string_view name, std::size_t release_at) {
  static const NamePattern bracketed(R"(^(.+?)[(\[]((?:18|19|20)\d\d)(?:[-–]\d{0,4})?[)\]])");
  static const NamePattern bare(R"(^(.*[^ ._-].*)[ ._(-](19\d\d|20[0-3]\d))"
                                R"((?![\p{L}\d]|[ ._-]\d\d[ ._-]\d\d(?!\d)))");
  static const NamePattern dotted(R"(^([^ ]*\p{L}[^ ]*)\.(19\d\d|20[0-3]\d)(?=$|\.\p{L}))");
  if (auto found = bracketed.find(name)) {
    return found;
  }
  return release_at < name.size() ? bare.find(name.substr(0, release_at)) : dotted.find(name);
}

/// Takes "cd1" or "Part 2" out of `text`.
std::uint32_t take_part_number(std::string& text, const NamePattern& pattern) {
  const auto found = pattern.find(text);
  const auto number = found ? found->number(1) : 0;
  if (found) {
    text = std::string(found->before).append(found->after);
  }
  return number;
}

const NamePattern& any_part() {
  static const NamePattern pattern(
      R"([ ._-]*[(\[]?(?<![\p{L}\d])(?:cd|dvd(?![59])|dis[ck]|part|pt)[ ._-]?([1-9]))"
      R"((?![\p{L}\d])[)\]]?)");
  return pattern;
}

/// `rest` is what follows the year.
std::string edition_in(std::string_view rest) {
  static const NamePattern label(R"(^ - \[?([^\[\]]+)\]?$)");
  static const NamePattern known(
      R"((?<!\p{L})((?:director'?s|final|extended|theatrical|special|ultimate))"
      R"([ ._](?:cut|edition)|extended|theatrical|unrated|uncut|remastered|imax)(?!\p{L}))");
  auto found = label.find(rest);
  found = found ? found : known.find(rest);
  return found ? tidy_words(found->groups[1]) : std::string();
}

/// The groups of `found` are the season, the episode and the further episodes. Two may be empty.
EpisodeName episode_around(const NameMatch& found) {
  static const NamePattern last_number(R"((\d+)$)");
  static const NamePattern brackets(R"((?: ?\[[^\]]*\])+(?:-\w+)?$)");
  EpisodeName read{.series = read_series_name(found.before), .episode = found.number(2)};
  if (!found.groups[1].empty()) {
    read.season = found.number(1);
  }
  if (const auto last = last_number.find(found.groups[3]);
      last && last->number(1) > read.episode &&
      last->number(1) < read.episode + episodes_in_file_max) {
    read.last_episode = last->number(1);
  }
  auto rest = found.after;
  if (const auto tags = brackets.find(rest)) {
    rest = tags->before;
  }
  const auto release = find_release_word(rest);
  read.title = tidy_words(release ? release->before : rest);
  // "Part 2" at the end of a title is the episode's name, and alone it divides the episode.
  auto without_part = read.title;
  read.part = take_part_number(without_part, any_part());
  if (without_part.empty()) {
    read.title.clear();
  }
  return read;
}

}  // namespace

FilmName read_film_name(std::string_view name) {
  static const NamePattern disc(R"([ ._-]+[(\[]?(?:cd|dis[ck])[ ._-]?([1-9])[)\]]?$)");
  FilmName read;
  const auto text = without_name_tags(name, read);
  const auto release = find_release_word(text);
  read.is_release = read.is_release || release;
  auto title = release ? std::string(release->before) : text;
  auto rest = text.substr(title.size());
  if (const auto year = find_release_year(text, title.size())) {
    read.year = year->number(2);
    title = year->groups[1];
    rest = text.substr(year->groups[0].size());
  }
  read.part = take_part_number(rest, any_part());
  if (read.part == 0 && read.year == 0) {
    read.part = take_part_number(title, disc);
  }
  if (read.edition.empty()) {
    read.edition = edition_in(rest);
  }
  read.title = read.is_understood() ? tidy_words(title) : std::string();
  return read.title.empty() ? FilmName{std::string(name)} : read;
}

FilmName read_series_name(std::string_view name) {
  static const NamePattern year_at_end(R"(^([^ ]*\p{L}[^ ]*)[._](19\d\d|20[0-3]\d)[._]$)");
  if (const auto found = year_at_end.find(name)) {
    return {tidy_words(found->groups[1]), found->number(2)};
  }
  auto read = read_film_name(name);
  if (!read.is_understood()) {
    read.title = tidy_words(without_name_tags(name, read));
  }
  return read;
}

std::optional<EpisodeName> read_episode_name(std::string_view name) {
  static const std::array forms{
      NamePattern(R"((?:(?<![\p{L}\d])|(?=s\d\de\d\d))s(\d{1,4})[ ._-]{0,3}x?ep?(\d{1,4}))"
                  R"(((?:[ ._+&-]{0,3}(?:s\d{1,4})?e\d{1,4}|-\d{1,3}(?![\p{L}\d]))*)(?!\d))"),
      NamePattern(R"((?<!\p{L})(?:season|series|staffel|saison|temporada|stagione|seizoen)[ ._-]*)"
                  R"((\d{1,4})[ ._,-]*(?:[eé]pisode|episodio|folge|aflevering|ep)[ ._-]*)"
                  R"((\d{1,4})()(?!\d))"),
      NamePattern(R"((?<![\p{L}\d])(\d{1,2})x(\d\d)((?:(?:-\d{0,2})?x\d\d|-\d\d)*))"
                  R"((?![\p{L}\d]|[ .(]+(?:19|20)\d\d(?!\d)))")};
  // Fansub groups number episodes without a season: "[Group] Title - 12 [1080p]".
  static const NamePattern fansub(R"([ _]-[ _]()(\d{1,3}|1[0-8]\d\d)()(?:v\d)?(?![\p{L}\d]))");
  for (const auto& form : forms) {
    if (const auto found = form.find(name)) {
      return episode_around(*found);
    }
  }
  const auto found = name.starts_with('[') ? fansub.find(name) : std::nullopt;
  return found ? std::optional(episode_around(*found)) : std::nullopt;
}

std::optional<EpisodeName> read_episode_number(std::string_view name, bool takes_bare_numbers) {
  static const NamePattern worded(
      R"((?<![\p{L}\d])(?:(?:[eé]pisode|episodio|folge|aflevering|ep)[ ._-]*|e)()(\d{1,4}))"
      R"(((?:-e?\d{1,4})?)(?![\p{L}\d]))");
  static const NamePattern date(R"((?<!\d)(?:19|20)\d\d[ ._-]\d\d[ ._-]\d\d(?!\d))");
  static const std::array bare{
      NamePattern(R"( - ()(\d{1,3})((?:-\d{1,3})?)(?=$| - | [\[(]))"),
      NamePattern(R"(^()(\d{1,3})((?:-\d{1,3})?)(?![\p{L}\d]))"),
      NamePattern(R"((?<![hx])[ ._-]()(\d{2,3})((?:-\d{2,3})?)(?![\p{L}\d]))")};
  auto found = worded.find(name);
  for (const auto& form : bare) {
    if (!found && takes_bare_numbers && !date.find(name)) {
      found = form.find(name);
    }
  }
  return found ? std::optional(episode_around(*found)) : std::nullopt;
}

std::optional<SeasonName> read_season_name(std::string_view folder) {
  static const NamePattern numbered(
      R"((?<![\p{L}\d])(?:(?:season|staffel|saison|temporada|stagione|seizoen|sezon|)"
      R"(säsong|sæson|sesong|kausi|сезон|^series)[ ._-]*|^s|s(?=\d\d(?!\d))))"
      R"((\d{1,4})(?![\p{L}\d]|-s?\d\d?\b))");
  static const NamePattern specials("^specials?$");
  static const NamePattern film_year(R"(^[ .]\(?(?:19|20)\d\d(?!\d))");
  if (const auto found = numbered.find(folder)) {
    if (!found->before.empty() && found->groups[0].size() > 3 && film_year.find(found->after)) {
      return std::nullopt;  // A film such as "Open Season 2 (2008)".
    }
    return SeasonName{read_series_name(found->before), found->number(1)};
  }
  return specials.find(folder) ? std::optional(SeasonName{}) : std::nullopt;
}

bool is_camera_name(std::string_view name) {
  static const NamePattern camera(
      R"(^(?:(?:img|vid|video|mvi|mov|dsc[fn]?|_dsc|pxl|dji|gopr|g[hxlp]\d\d|ma[hq]|m2u|pict|cimg|)"
      R"(sam|wp|win|trim|imag|mvimg|rpreplay_final|snapchat|received|signal)[ _-]?e?\d{3}|)"
      R"(p\d{7}|c\d{4}$|\d{8}[ _-]?\d{6}|\d{4}-\d\d-\d\d[ _]\d\d[.:-]\d\d[.:-]\d\d|)"
      R"([\da-f]{8}(?:-[\da-f]{4}){3}-|whatsapp (?:video|image)|screen[ _-]?record|)"
      R"((?:video|photo)_\d{4}-\d\d|signal-\d{4}-))");
  return camera.find(name).has_value();
}

bool is_same_title(std::string_view one, std::string_view other) {
  const auto letters = [](std::string_view title) {
    auto folded = fold_letters(title);
    std::erase_if(folded, [](char c) {
      return static_cast<unsigned char>(c) < 0x80 && (c < '0' || c > '9') && (c < 'a' || c > 'z');
    });
    return folded;
  };
  return letters(one) == letters(other);
}

}  // namespace hearth::home
