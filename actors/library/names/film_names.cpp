#include "actors/library/names/film_names.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/name_pattern.hpp"
#include "actors/library/names/release_words.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <array>
#include <numeric>
#include <utility>
#include <vector>

namespace hearth::home {

namespace {

constexpr std::uint32_t episodes_in_file_max = 26;

/// Turns dots into spaces, except within initials: "Agents.of.S.W.I.M" is "Agents of S.W.I.M.".
std::string without_dots(const std::string& words) {
  static const NamePattern initials(
      R"((?<![^.])(?-i:\p{Lu}(?:\.\p{Lu})+|\p{Ll}(?:\.\p{Ll})+)(?![^.]))");
  const auto spaced = [](std::string_view dotted) {
    std::string text(dotted);
    std::ranges::replace(text, '.', ' ');
    return text;
  };
  std::string text;
  std::string_view rest = words;
  while (const auto found = initials.find(rest)) {
    text.append(spaced(found->before)).append(found->groups[0]).push_back('.');
    rest = found->after;
  }
  return text + spaced(rest);
}

/// Trims separators from both ends. Underscores become spaces, as do dots if there are no spaces.
std::string tidy_words(std::string_view part) {
  part.remove_prefix(std::min(part.size(), part.find_first_not_of(" ._-])")));
  std::string words(part.substr(0, part.find_last_not_of(" _-,[(") + 1));
  std::ranges::replace(words, '_', ' ');
  if (words.find(' ') == std::string::npos) {
    words = without_dots(words);
  } else if (words.ends_with('.') && !part.ends_with(' ')) {
    words.pop_back();
  }
  words.erase(words.find_last_not_of(" -") + 1);
  return words;
}

/// Strips tags like "{tmdb-603}" or "{edition-X}", noted in `read`, and a leading "[Group]" or URL.
std::string without_name_tags(std::string_view name, FilmName& read) {
  static const NamePattern tag(
      R"( ?[{\[](?:(edition)|(?:imdb|tmdb|tvdb)(?:id)?)[-=]([^}\]]*)[}\]])");
  static const NamePattern source(R"(^(?:\[[^\]]*\]|www\.\S+ -)[ ._-]*(?=\p{L}|\d+ - ))");
  std::string rest(name);
  while (const auto found = tag.find(rest)) {
    read.is_release = true;
    if (!found->groups[1].empty()) {
      read.edition = found->groups[2];
      read.is_edition_tagged = true;
    }
    rest = std::string(found->before).append(found->after);
  }
  const auto found = source.find(rest);
  return found ? std::string(found->after) : rest;
}

/// Finds the release year. Without brackets it may belong to the title ("Summer 1993"), so it
/// counts only in a dotted name, or before a word like "BluRay", whose offset is `release_at`.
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

/// Removes "cd1" or "Part 2" from `text`, and returns its number, or zero.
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
      R"([ ._-]*[(\[]?(?<![\p{L}\d])(?:(?:cd|dvd(?![59])|dis[ck]|part|pt)[ ._-]?|(?=\d ?of ?\d)))"
      R"(0?([1-9]\d?)(?: ?of ?\d\d?)?(?![\p{L}\d])[)\]]?)");
  return pattern;
}

/// Returns where a trailing edition such as "Extended" starts in `title`, or its size if there is
/// none. Real titles such as "The Final Cut" and "Piranha 3D" are left whole.
std::size_t cut_at_end(std::string_view title) {
  static const NamePattern cut(
      R"((?<=[\p{L}\d)!?])(?<!^the|^an?)(?:[ ._-]+(?:(?:the[ ._])?(?:director['’]?s|extended|)"
      R"(theatrical|special|ultimate|(?<=the[ ._])final|(?-i:FINAL))[ ._](?:cut|edition)|)"
      R"(extended|theatrical|unrated|uncut|remastered|imax|(?-i:LIMITED)))+[ ._]*$)");
  const auto found = cut.find(title);
  return found ? found->before.size() : title.size();
}

std::string edition_in(std::string_view rest) {
  static const NamePattern label(R"(^ - \[?([^\[\]]+)\]?$)");
  auto found = label.find(rest);
  found = found ? found : any_cut().find(rest);
  return found ? tidy_words(found->groups[1]) : std::string();
}

/// Reads the series' name from the text `before` an episode's numbers, less "[Group]" and any date.
FilmName series_before_numbers(std::string_view before) {
  static const NamePattern bracketed(R"(^(?:\[[^\]]*\][ _]*)+\[([^\]]*\p{L}[^\]]*)\]?[ _\[]*$)");
  static const NamePattern groups(R"(^(?:\[[^\]]*\][ _]*)+(?=\[[^\]]*\][ _]*\p{L}))");
  static const NamePattern numbers(R"((?: - \d{2,4}|[ .](?:19|20)\d\d[ .-]\d\d[ .-]\d\d)[ .(-]*$)");
  if (const auto found = bracketed.find(before)) {
    return read_series_name(found->groups[1]);
  }
  if (const auto found = groups.find(before)) {
    before = found->after;
  }
  const auto found = numbers.find(before);
  return read_series_name(found ? found->before : before);
}

std::string title_after_numbers(std::string_view words) {
  static const NamePattern brackets(R"((?: ?\[[^\]]*\])+(?:-\w+)?$)");
  const auto tags = brackets.find(words);
  const auto rest = without_picture_height(tags ? tags->before : words);
  const auto release = find_release_word(rest);
  const auto title = tidy_words(release ? without_open_bracket(release->before) : rest);
  const auto late = release && title.empty() ? read_late_words(rest) : LateWords{};
  return late.is_title ? late.text : title;
}

/// Builds an episode from a match whose groups are season (may be empty), episode, later episodes.
EpisodeName episode_around(const NameMatch& found) {
  static const NamePattern last_number(R"((\d+)$)");
  static const NamePattern half(R"(^(?:[a-d]|\.5)(?![\p{L}\d]))");
  EpisodeName read{.series = series_before_numbers(found.before), .episode = found.number(2)};
  read.is_zero = read.episode == 0;
  if (const auto more = half.find(found.after)) {
    read.variant = more->groups[0];
  }
  if (!found.groups[1].empty()) {
    read.season = found.number(1);
  }
  if (const auto last = last_number.find(found.groups[3]);
      last && last->number(1) > read.episode &&
      last->number(1) < read.episode + episodes_in_file_max) {
    read.last_episode = last->number(1);
  }
  read.title = title_after_numbers(found.after.substr(read.variant.size()));
  // "Part 2" in the title sets the part number. The title is cleared if it says nothing else.
  auto without_part = read.title;
  read.part = take_part_number(without_part, any_part());
  if (without_part.empty()) {
    read.title.clear();
  }
  return read;
}

/// Finds season and episode in ambiguous forms such as "1x2", which a film's name may have too.
std::optional<NameMatch> find_loose_season(std::string_view name) {
  static const std::array forms{
      NamePattern(R"((?<![\p{L}\d])s?(\d\d?|19[3-9]\d|20[0-3]\d)x(\d{1,3}))"
                  R"(((?:[ ._-]{0,3}\d{0,4}[xe]\d\d?|[_-]\d\d)*)(?![\p{L}\d]))"),
      NamePattern(R"((?<![\p{L}\d])\(?(?:s|season |(?=\d(?:st|nd|rd|th) season))(\d\d?))"
                  R"((?:\w\w season)?\)?(?:[ _]-[ _]+|\]? ?\[|[ .])(?!(?:19|20)\d\d))"
                  R"((\d{1,4})()(?:v\d)?(?![\p{L}\d]))"),
      NamePattern(R"((?:[ -]+temporada \d+)?[ -]*(?:\[[^\]]*\])*\[cap\. ?(\d\d?)(\d\d))"
                  R"((?:_\1(\d\d))?\])")};
  std::optional<NameMatch> found;
  for (const auto& form : forms) {
    found = found ? found : form.find(name);
  }
  return found;
}

/// Finds an unlabelled episode number, as in "Show - 12". Ambiguous forms are sought only in
/// `plain`, which is `name` up to its first word like "720p".
std::optional<NameMatch> find_bare_number(std::string_view name, std::string_view plain) {
  constexpr std::string_view number =
      R"(()(?!(?:19|20)\d\d)(\d{1,4})((?:(?:-| ?~ ?)\d{1,4})*)(?:v\d)?)";
  const auto around = [number](std::string_view before, std::string_view after) {
    return NamePattern(std::string(before).append(number).append(after));
  };
  static const std::array clear{
      around("[ _.]-[ _.]", R"((?=$|[ _.]-[ _.]|[ _.]?[\[(]))"),
      around(R"([\[{【]第?(?=\d\d))", R"((?: ?end| fin|[话話集完])?[\]}】])"),
      around("#", R"((?![\p{L}\d]))"),
      around(R"((?<![\p{L}\d]))", R"((?: ?of ?\d\d?|[. ]*(?:b[oö]l[uü]m|blm))(?![\p{L}\d]))")};
  static const std::array vague{
      around("^", R"((?![\p{L}\d]))"), around(R"([ ._(-](?=\d\d))", R"((?![\p{L}\d]))"),
      around(R"((?<![\p{L}\d])(?:part|pt|teil)[ ._]?)", R"((?!\d))"), around(" ", "(?=$| - )")};
  std::optional<NameMatch> found;
  for (const auto& form : clear) {
    found = found ? found : form.find(name);
  }
  for (const auto& form : vague) {
    found = found ? found : form.find(plain);
  }
  return found;
}

/// Splits `title` into lower-case, unaccented words. Drops "and", which others spell "&" or omit.
std::vector<std::string> title_words(std::string_view title) {
  std::vector<std::string> words(1);
  for (const char c : fold_letters(title)) {
    if (static_cast<unsigned char>(c) >= 0x80 || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z')) {
      words.back() += c;
    } else if (c != '\'') {
      words.emplace_back();
    }
  }
  std::erase_if(words, [](const std::string& word) { return word.empty() || word == "and"; });
  return words;
}

std::string title_letters(std::string_view title) {
  const auto words = title_words(title);
  return std::accumulate(words.begin(), words.end(), std::string());
}

/// Whether `letters` is `title` with any words cut to initials, like "csiny" for "CSI: New York".
bool abbreviates(std::string_view letters, std::string_view title) {
  for (const auto& word : title_words(title)) {
    if (!letters.starts_with(word.front())) {
      return false;
    }
    letters.remove_prefix(letters.starts_with(word) ? word.size() : 1);
  }
  return letters.empty();
}

}  // namespace

FilmName read_film_name(std::string_view name) {
  static const NamePattern disc(R"([ ._-]+[(\[]?(?:cd|dis[ck])[ ._-]?0?([1-9]\d?)[)\]]?$)");
  static const NamePattern late_year(R"(^[ .](19\d\d|20[0-3]\d)(?=$|[ .]))");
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
  } else if (const auto cut = any_cut().find(title); cut && cut->before.ends_with(" - ")) {
    read.is_release = true;
    rest = text.substr(cut->before.size() - 3);
    title.resize(cut->before.size());
  } else if (const auto late = release ? late_year.find(release->after) : std::nullopt) {
    read.year = late->number(1);
  }
  if (read.is_understood()) {
    const auto size = cut_at_end(release ? without_open_bracket(title) : title);
    const auto dropped = title.substr(size);
    rest.append(any_cut().find(dropped) ? dropped : "");
    title.resize(size);
  }
  read.part = take_part_number(rest, any_part());
  if (read.part == 0 && read.year == 0) {
    read.part = take_part_number(title, disc);
  }
  if (read.edition.empty()) {
    read.edition = edition_in(rest);
  }
  read.rest = std::move(rest);
  read.title = read.is_understood() ? tidy_words(title) : std::string();
  return read.title.empty() ? FilmName{std::string(name)} : read;
}

std::optional<FilmName> read_name_after_year(std::string_view name) {
  // Matches a leading year, except in the titles "2001: A Space Odyssey" and "2010: The Year...".
  static const NamePattern year(
      R"(^(?:[(\[](19\d\d|20[0-2]\d)[)\]]|(19\d\d|20[0-2]\d)(?=[ ._]?-)))"
      R"([ ._-]*+(?!a.space.odyssey|the.year.we.make)(?=\p{L}|\d+ \p{L}))");
  const auto found = year.find(name);
  // In "1917 - Extended" and "2012 - BluRay", the year is the title.
  const auto rest = found ? " - " + std::string(found->after) : std::string();
  const auto word = any_cut().find(rest) ? any_cut().find(rest) : find_release_word(rest);
  if (!found || (word && word->before.size() <= 3)) {
    return std::nullopt;
  }
  auto read = read_series_name(found->after);
  read.year = found->number(1) + found->number(2);
  return read;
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
      NamePattern(R"((?:(?<![\p{L}\d])|(?=s\d\de\d\d))s(\d{1,4})[ ._-]{0,3}x?ep?\.?(\d{1,5}))"
                  R"(((?:[ ._+&-]{0,3}(?:s\d{1,4})?ep?\d{1,5}|-\d{1,3}(?![\p{L}\d]))*)(?!\d))"),
      NamePattern(R"((?<!\p{L})(?:season|series|staffel|saison|temporada|stagione|seizoen|se))"
                  R"([ ._-]*(\d{1,4})[ ._,-]*(?:[eé]pisode|episodio|folge|aflevering|afl|ep))"
                  R"([ ._-]*(\d{1,4})((?:-\d\d?(?![\p{L}\d]))*)(?!\d))"),
      NamePattern(R"((?<![\p{L}\d])(?<!\dx\d-)(\d{1,2})x(\d\d))"
                  R"(((?:[ ._-]{0,3}\d{0,2}[xe]\d\d|[_-]\d\d)*))"
                  R"((?![\p{L}\d]|[ .(]+(?:19|20)\d\d(?!\d)))")};
  // Fansub groups number episodes without a season: "[Group] Title - 12 [1080p]".
  static const NamePattern fansub(R"([ _.]-[ _.](?:\d{1,3}|1[0-8]\d\d)(?:v\d)?(?![\p{L}\d]))");
  for (const auto& form : forms) {
    if (const auto found = form.find(name)) {
      return episode_around(*found);
    }
  }
  return name.starts_with('[') && fansub.find(name) ? read_episode_number(name, true)
                                                    : std::nullopt;
}

std::optional<EpisodeName> read_episode_number(std::string_view name, bool takes_bare_numbers) {
  static const NamePattern worded(
      R"((?:(?<![\p{L}\d])(?:(?:[eé]pisode|episodio|folge|aflevering|ep)[ ._-]*|e)|)"
      R"(第(?=\d+[话話集])))"
      R"(()(\d{1,4})((?:-e?\d{1,4})?)(?:v\d|[话話集])?(?![\p{L}\d]))");
  static const NamePattern broadcast(R"([ .][hp]dtv)");
  const auto without_height = without_picture_height(name);
  name = without_height;
  auto found = takes_bare_numbers ? find_loose_season(name) : std::nullopt;
  found = found ? found : worded.find(name);
  if (found || !takes_bare_numbers || read_episode_day(name)) {
    return found ? std::optional(episode_around(*found)) : std::nullopt;
  }
  const auto release = find_release_word(name);
  found = find_bare_number(name, release ? release->before : name);
  if (!found) {
    return std::nullopt;
  }
  auto read = episode_around(*found);
  // "4-12 - Title" has a season and an episode, and "04-05 - Title" two episodes.
  static const NamePattern pair(R"(^(\d\d?)-(\d\d)(?![\d-]))");
  if (const auto both = found->before.empty() ? pair.find(name) : std::nullopt;
      both && (both->number(2) <= both->number(1) || both->groups[1].size() == 1)) {
    read.season = both->number(1);
    read.episode = both->number(2);
    read.last_episode = 0;
  }
  // Recordings from TV are numbered as "103" for the third episode of season 1.
  if (read.episode > 100 && read.episode % 100 != 0 && !name.starts_with('[') &&
      found->groups[0].size() == found->groups[2].size() + 1 && broadcast.find(name)) {
    read.season = read.episode / 100;
    read.episode %= 100;
  }
  return read;
}

std::optional<EpisodeName> read_episode_day(std::string_view name) {
  static const NamePattern year_first(R"((?<![\p{L}\d])((?:19|20)\d\d)(?:[ ._-]|(?=[01]\d[0-3]\d)))"
                                      R"(([0-3]\d)[ ._-]?([0-3]\d)(?!\d))");
  static const NamePattern year_last(
      R"((?<![\p{L}\d])([0-3]?\d)(?:st|nd|rd|th)?[ ._-]([0-3]\d|(?:jan|feb|mar|apr|may|jun|)"
      R"(jul|aug|sep|oct|nov|dec)(?:r?uary|ch|il|e|y|ust|t?ember|ober)?)[ ._-])"
      R"(((?:19|20)\d\d)(?!\d))");
  constexpr auto months = std::to_array<std::string_view>(
      {"jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"});
  const auto first = year_first.find(name);
  const auto found = first ? first : year_last.find(name);
  if (!found) {
    return std::nullopt;
  }
  const auto year = found->number(first ? 1 : 3);
  auto day = found->number(first ? 3 : 1);
  auto month = found->number(2);
  const auto* named = std::ranges::find(months, fold_letters(found->groups[2].substr(0, 3)));
  if (named != months.end()) {
    month = static_cast<std::uint32_t>(named - months.begin()) + 1;
  } else if (month > 12) {
    std::swap(day, month);
  }
  if (month == 0 || month > 12 || day == 0 || day > 31) {
    return std::nullopt;
  }
  const auto padded = [](std::uint32_t number) {
    return (number < 10 ? "-0" : "-") + std::to_string(number);
  };
  EpisodeName read{.series = series_before_numbers(found->before), .season = year};
  read.title = read.variant = std::to_string(year) + padded(month) + padded(day);
  if (const auto own = title_after_numbers(found->after); !own.empty()) {
    read.title.append(" ").append(own);
  }
  return read;
}

std::optional<SeasonName> read_season_name(std::string_view folder) {
  static const NamePattern numbered(
      R"((?<![\p{L}\d])(?:(?:season|staffel|saison|temporada|stagione|seizoen|sezon|)"
      R"(sez[oó]na|sezonul|시즌|シーズン|)"
      R"(säsong|sæson|sesong|kausi|сезон|^series)[ ._-]*|^s|s(?=\d\d(?!\d)|\d(?:$| [\[(]))))"
      R"((\d{1,4})(?![\p{L}\d]|-s?\d\d?\b))");
  static const NamePattern ordinal(
      R"((?:^|[ ._第])(\d\d?)(?:st|nd|rd|th|[ªºa°e]|ère|ème)?[ ._]*)"
      R"((?:season|staffel|saison|temporada|stagione|sezon|sez[oó]na|сезон|季)(?!\p{L}))");
  static const NamePattern specials("^(?:specials?|ovas?)$");
  static const NamePattern film_year(R"(^[ .]\(?(?:19|20)\d\d(?!\d))");
  if (const auto found = ordinal.find(folder); found && !numbered.find(folder)) {
    return SeasonName{read_series_name(found->before), found->number(1)};
  }
  if (const auto found = numbered.find(folder)) {
    // "Open Season 2 (2008)" is a film's folder, not a season's.
    if (!found->before.empty() && found->groups[0].size() > 3 && film_year.find(found->after)) {
      return std::nullopt;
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
  return title_letters(one) == title_letters(other);
}

bool is_related_title(std::string_view one, std::string_view other) {
  auto shorter = title_letters(one);
  auto longer = title_letters(other);
  if (shorter.size() > longer.size()) {
    std::swap(shorter, longer);
    std::swap(one, other);
  }
  return shorter.empty() || abbreviates(shorter, other) ||
         (longer.starts_with(shorter) && longer.size() <= shorter.size() + 4);
}

std::uint64_t title_hash(std::string_view title, std::uint64_t seed) {
  const auto letters = title_letters(title);
  return stable_hash(letters.empty() ? title : std::string_view(letters), seed) | 1U;
}

std::uint32_t words_hash(std::string_view words) {
  return words.empty() ? 0 : static_cast<std::uint32_t>(title_hash(words, 0));
}

std::string without_part_numbers(std::string_view path) {
  std::string rest(path);
  while (take_part_number(rest, any_part()) != 0) {
  }
  return rest;
}

std::string cut_of(std::string_view edition) {
  static const NamePattern disc_title(R"(^title \d+$)");
  auto found = any_cut().find(edition);
  found = found ? found : disc_title.find(edition);
  return found ? title_letters(found->groups[0]) : std::string();
}

bool is_name_of_version(std::string_view name, std::string_view film) {
  if (name.size() <= film.size() || !name.starts_with(film)) {
    return name == film;
  }
  if (std::string_view(" ._-[({").find(name[film.size()]) == std::string_view::npos) {
    return false;
  }
  const auto text = display_name(name);
  const auto start = display_name(film);
  if (const auto episode = read_episode_name(text)) {
    const auto other = read_episode_name(start);
    return other && other->episode == episode->episode;
  }
  const auto own = read_film_name(text);
  return own.is_understood() && is_same_title(own.title, read_film_name(start).title);
}

}  // namespace hearth::home
