#include "actors/library/names/release_words.hpp"

namespace hearth::home {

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

TrailingWords read_trailing_words(std::string_view words) {
  static const NamePattern late_title(R"(^[\])]?(?: -)?( (?-i:\p{Lu}\p{Ll})[\p{L}\d' ]*)$)");
  static const NamePattern named_cut(
      R"((?<![\p{L}\d])[\p{L}\d'’]+[ ._]?(?:(?<!\p{L})cut|edition|version|fassung)(?!\p{L}))");
  // Matches a final word that describes the copy, such as its resolution or language. Only the end
  // is matched, so that "Italian Grand Prix" keeps its first word.
  static const NamePattern copy_word(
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
      R"(converted|optimi[sz]ed|dub(?:bed)?|sub(?:bed|s)?|dual|multi|audio|omu|ov|vf[fq]?|vo|)"
      R"(english|german|deutsch|(?:true)?french|spanish|latino|italian|dutch|nordic|swedish|)"
      R"(danish|norwegian|finnish|polish|portuguese|russian|hindi|tamil|japanese|korean|chinese|)"
      R"(eng?|de|ger|fre?|es|spa|ita|rus|nl|pl|jpn|tb[ad]))[^\p{L}\d]*$)");
  static const NamePattern content(R"([\p{L}\d](?:.*[\p{L}\d])?)");
  if (words.empty()) {
    return {};
  }
  std::string text(words);
  if (const auto release = find_release_word(words)) {
    const auto title =
        find_release_word(release->after) ? std::nullopt : late_title.find(release->after);
    text = std::string(without_open_bracket(release->before)).append(title ? title->groups[1] : "");
  }
  TrailingWords read;
  if (const auto known = any_cut().find(words)) {
    read.cut = known->groups[0];
  }
  if (const auto named = named_cut.find(text)) {
    read.cut = named->groups[0];
    text = std::string(named->before).append(named->after);
  }
  while (const auto last = copy_word.find(text)) {
    text.resize(last->before.size());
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
