#include "actors/library/names/release_words.hpp"

#include <utility>

namespace hearth::home {

namespace {

constexpr std::string_view language_names =
    "english|german|deutsch|(?:true)?french|spanish|latino|italian|dutch|nordic|swedish|danish|"
    "norwegian|finnish|polish|portuguese|russian|hindi|tamil|japanese|korean|chinese";

const NamePattern& named_cut() {
  static const NamePattern pattern(
      R"((?<![\p{L}\d])[\p{L}\d'’]+[ ._]?(?:(?<!\p{L})cut|edition|version|fassung)(?!\p{L}))");
  return pattern;
}

/// Matches a final word that describes the copy, such as its resolution or language. Only the end
/// is matched, so that "Italian Grand Prix" keeps its first word.
const NamePattern& final_copy_word() {
  static const NamePattern pattern(
      R"((?:\[(?:(?-i:[A-Z]{3,})|\w+subs|[\w.]+\.\p{L}{2,3})\]|(?<![\p{L}\d])(?:)"
      R"(\d{2,4}[pi]|480|576|720|1080|2160|[248]k|\d+ ?(?:bit|fps|[mg]b)|[257][. ][01](?: mix)?|)"
      R"((?:full|ultra|raw|[fmq])?[ -]?hd|sdr?|[hl]q|dv|dovi|dolby(?: vision)?|atmos|dts|aac|)"
      R"(e?ac3d?|stereo|surround|av1|avc|vp9|mpeg-?[24]|mp4|mkv|avi|br-disk|tv|rip|hc|tt\d{7,8}|)"
      R"((?:dvd-?r|dvd|bd|vhs|web)(?:-\w+)?|ultimate|telugu|malayalam|kannada|turkish|czech|)"
      R"((?:hd)?(?:ts|tc)|hdcam|(?-i:CAM|REAL|COMPLETE|DC|EE|SE|WS|FS|DL|MA|US|UK)|telesync|)"
      R"(screener|pal|ntsc|2d|(?:h|half.)?(?:sbs|ou)|open.matte|(?:wide|full)screen|)"
      R"(proper|repack\d?|rerip|internal|limited|readnfo|retail|hybrid|v\d|)"
      R"(criterion(?:.collection)?|remaster|restored|redux|uncensored|theatrical|extended|unrated|)"
      R"(uncut|remastered|imax|3d|the|\d+th(?:.anniversary)?|colou?ri[sz]ed|)"
      R"(copy|kopie|backup|original|old|new|small|large|low|high|mobile|phone|tablet|ipad|)"
      R"(converted|optimi[sz]ed|dub(?:bed)?|sub(?:bed|s)?|dual|multi|audio|omu|ov|vf[fq]?|vo|)" +
      std::string(language_names) +
      R"(|eng?|de|ger|fre?|es|spa|ita|rus|nl|pl|jpn|tb[ad]))[^\p{L}\d]*$)");
  return pattern;
}

/// Blanks out the encoding, source, cut and release group in `words`, which begin with one of them.
std::string without_technical_words(std::string_view words) {
  static const NamePattern final_group(
      R"((?<=[\p{L}\d\])])-\d*\p{L}[\p{L}\d-]*(?:[ .]?\[[^\]]*\])*$)");
  // Only brackets that hold nothing but capitalised words, such as "(Day 2)", may name the video.
  static const NamePattern brackets(
      R"(^[^\[({]+[\])]|[\[({](?!(?-i:\p{Lu}\p{Ll}+(?: [\p{Lu}\d][\p{Ll}\d]*)*)[\])}]))"
      R"([^\])}]*[\])}])");
  static const NamePattern technical(
      R"((?<![\p{L}\d])(?:(?:aac(?:-lc)?|e?-?ac-?3|dd[p+]?a?|dts(?:-?(?:hd|x|es))?|ma|hra|)"
      R"(true-?hd|flac|opus|l?pcm|mp3|atmos)(?:[ .+]?[1-7][. ][01])?|[1-8]ch|[12]\.0|[xh] 26[45]|)"
      R"(web dl|hdr10(?:plus|p)|hlg|hfr|hi10p?|vc-?1|[em]-?subs?|subtitles?|multisubs?|hardsubs?|)"
      R"(amzn|nf|dsnp|hmax|atvp|hulu|pcok|pmtp|netflix|amazon|itunes|commentary|upscaled?|)"
      R"((?:nfo|dir|sync)fix|(?:19|20)\d\d)(?![\p{L}\d]))");
  static const NamePattern group(R"((?<= )-\d*\p{L}[\p{L}\d-]*)");
  std::string text(words);
  const auto blank_out = [&text](const std::optional<NameMatch>& found) {
    if (found) {
      text = std::string(found->before).append(" ").append(found->after);
    }
    return found.has_value();
  };
  blank_out(final_group.find(text));
  for (const auto* pattern : {&brackets, &technical, &named_cut(), &any_cut()}) {
    while (blank_out(pattern->find(text))) {
    }
  }
  while (blank_out(find_release_word(text)) || blank_out(group.find(text))) {
  }
  return text;
}

}  // namespace

std::optional<NameMatch> find_release_word(std::string_view name) {
  static const NamePattern word(
      R"([ ._\[(-](?:(?:480|576|720|1080|2160)[pi]|4k|uhd|blu-?ray|(?:b[dr]|dvd|hd|tv|web)-?rip|)"
      R"(dvd(?:scr|[59])|web-?dl|[hps]dtv|remux|)"
      R"([xh]\.?26[45]|xvid|divx|hevc|ultrahd|)"
      R"(hdr(?:10)?|10-?bit|vostfr|\d{3,4}x(?:480|576|720|1080)|ddp?[257]\.[01]|)"
      // Fansub names have a checksum or a source in square brackets.
      R"((?<=\[)(?:(?!\d{8})[\da-f]{8}|bd|dvd|dual[ ._-]audio)(?=\])|)"
      R"((?-i:AMZN|NF|DSNP|HMAX|ATVP|HULU|PCOK|PMTP|CRAV|AAC|AC3|DTS|)"
      R"((?:MAX|STAN|CR|iP|iT)(?=[ .]WEB)|)"
      R"(PROPER|REPACK|[Ii]NTERNAL|WEB|MULT[Ii]|GERMAN|FRENCH|German\.DL)))"
      R"((?![\p{L}\d]))");
  return word.find(name);
}

std::string_view without_open_bracket(std::string_view text) {
  const auto last = text.find_last_of("()[]");
  const bool is_open =
      last != std::string_view::npos && last != 0 && (text[last] == '(' || text[last] == '[');
  return is_open ? text.substr(0, last) : text;
}

const NamePattern& any_cut() {
  static const NamePattern pattern(
      R"((?<![\p{L}\d])((?:director['’]?s|final|extended|theatrical|special|ultimate))"
      R"([ ._](?:cut|edition)|extended|theatrical|unrated|uncut|remastered|imax|3d))"
      R"((?![\p{L}\d]))");
  return pattern;
}

std::string without_picture_height(std::string_view name) {
  static const std::string height = "(?:240|288|360|432|480|540|576|720|1080|1440|2160|4320)";
  static const NamePattern last(
      R"((?:[ _]?[\[{(【]|(?<=[ ._]\d\d)(?<!season[ ._]\d\d)[ ._]-[ ._](?=\d+$))()" + height +
      R"()(?:[\]})】]|$)(?!.*(?:[\[{(【])" + height + R"([\]})】]|(?<!\d)(?!\1))" + height +
      "[pi]))");
  const auto found = last.find(name);
  return found ? std::string(found->before).append(found->after) : std::string(name);
}

LateWords read_late_words(std::string_view words) {
  static const NamePattern last_word(R"(([\p{L}\d'’]+)[^\p{L}\d]*$)");
  static const NamePattern plain(R"(^(?-i:\p{Lu}\p{Ll}{2,}|\p{Ll}{4,}|\p{Lo}{2,})\d*$)");
  static const NamePattern language("^(?:" + std::string(language_names) + ")$");
  // Release groups put their name in brackets, or directly after the codec.
  static const NamePattern signature(
      R"((?:(?:26[45]|xvid|divx|hevc|aac|ac3|dts|mp3|[257]\.[01]|\dch|bit)[ ._-]+[\p{L}\d]+|)"
      R"([\])])$)");
  const auto release = find_release_word(words);
  if (!release) {
    return {};
  }
  auto text = without_technical_words(words.substr(without_open_bracket(release->before).size()));
  LateWords late;
  bool precedes_title = false;
  while (const auto word = last_word.find(text)) {
    // A language before a plain word is part of a title, as in "Italian Grand Prix".
    const auto known = precedes_title && language.find(word->groups[1])
                           ? std::nullopt
                           : final_copy_word().find(text);
    precedes_title = !known && plain.find(word->groups[1]);
    late.is_title = late.is_title || precedes_title;
    if (!known) {
      late.text.insert(0, std::string(word->groups[1]) + (late.text.empty() ? "" : " "));
    }
    text.resize((known ? known : word)->before.size());
  }
  const bool may_be_signature = late.text.find(' ') == std::string::npos || words.ends_with(']');
  late.is_title = late.is_title && !(may_be_signature && signature.find(words));
  return late;
}

TrailingWords read_trailing_words(std::string_view words) {
  static const NamePattern content(R"([\p{L}\d](?:.*[\p{L}\d])?)");
  if (words.empty()) {
    return {};
  }
  const auto release = find_release_word(words);
  std::string text(release ? without_open_bracket(release->before) : words);
  TrailingWords read;
  for (const auto* pattern : {&any_cut(), &named_cut()}) {
    if (const auto cut = pattern->find(words)) {
      read.cut = cut->groups[0];
    }
  }
  if (const auto named = named_cut().find(text)) {
    text = std::string(named->before).append(named->after);
  }
  while (const auto last = final_copy_word().find(text)) {
    text.resize(last->before.size());
  }
  if (auto late = read_late_words(words); late.is_title) {
    text.append(" ").append(late.text);
  } else {
    read.doubtful = std::move(late.text);
  }
  if (const auto left = content.find(text)) {
    read.label = left->groups[0];
  }
  return read;
}

void add_ids(std::string_view name, WorkIds& ids) {
  static const NamePattern tag(R"([\[{(](?:(tvdb)|(tmdb)|imdb)(?:id)?[-=](?:tt)?(\d{1,9})[\]})])");
  while (const auto found = tag.find(name)) {
    auto& other = found->groups[2].empty() ? ids.imdb : ids.tmdb;
    auto& id = found->groups[1].empty() ? other : ids.tvdb;
    id = id == 0 ? found->number(3) : id;
    name = found->after;
  }
}

void add_ids(const FilmCredits& credits, WorkIds& ids) {
  add_ids("{tmdb-" + credits.tmdb_id + "}{imdb-" + credits.imdb_id + '}', ids);
}

}  // namespace hearth::home
