#include "nodes/home/scan/decode/description_text.hpp"

#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/decode/byte_source.hpp"
#include "nodes/home/scan/decode/capture_time.hpp"
#include "nodes/home/scan/decode/photo_metadata.hpp"
#include "nodes/home/scan/decode/prose_text.hpp"
#include "nodes/home/scan/decode/tag_forms.hpp"
#include "nodes/home/scan/decode/vobsub_index.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <charconv>
#include <initializer_list>
#include <libxml/parser.h>
#include <libxml/tree.h>
#include <limits>
#include <memory>
#include <nlohmann/json.hpp>
#include <vector>

namespace hearth::home {

namespace {

using XmlElements = std::vector<const xmlNode*>;

/// Whether `text` begins with a reference that XML defines without a DTD.
bool starts_with_xml_reference(std::string_view text) {
  const auto end = text.substr(0, 10).find(';');
  if (end == std::string_view::npos) {
    return false;
  }
  const auto name = text.substr(1, end - 1);
  return is_one_of(name, "amp lt gt quot apos") ||
         (name.size() > 1 && name.front() == '#' &&
          name.find_first_not_of("0123456789abcdefABCDEFx", 1) == std::string_view::npos);
}

/// Removes all up to `end` from `text`, and returns what was before `end`.
std::string_view take_through(std::string_view& text, std::string_view end) {
  const auto before = text.substr(0, text.find(end));
  text.remove_prefix(std::min(text.size(), before.size() + end.size()));
  return before;
}

/// The attribute `name` of a tag as ` name="value"`, if its value is a word. Otherwise empty.
std::string plain_attribute(std::string_view tag, const std::string& name) {
  const auto at = tag.find(' ' + name + '=');
  if (at == std::string_view::npos) {
    return {};
  }
  tag.remove_prefix(at);
  take_field(tag, "\"'");
  const auto value = ascii_lower(take_field(tag, "\"'").substr(0, 32));
  const bool is_word =
      value.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789._- ") == std::string::npos;
  return is_word ? ' ' + name + "=\"" + value + '"' : std::string();
}

/// Removes the tag that begins `text`, and returns it with only the few attributes that we read.
/// A bare "<" is text.
std::string take_nfo_tag(std::string_view& text) {
  const auto tag = text.substr(0, text.find('<', 1));
  const auto name = tag.substr(0, tag.find_first_of(" \t\r\n\"'=/>", 2));
  auto end = tag.find_first_of(">\"'");
  while (end != std::string_view::npos && tag[end] != '>') {
    const auto closed = tag.find(tag[end], end + 1);
    end = tag.find_first_of(">\"'", closed == std::string_view::npos ? end + 1 : closed + 1);
  }
  if (end == std::string_view::npos || end < name.size() ||
      static_cast<unsigned char>(name[1]) <= ' ') {
    text.remove_prefix(1);
    return "&lt;";
  }
  text.remove_prefix(end + 1);
  if (is_one_of(ascii_lower(name), "<br </br")) {
    return " ";  // Plots hold HTML, in which a line break has no end tag.
  }
  std::string plain(name);
  if (name == "<rating" || name == "<uniqueid") {
    for (const auto* attribute : {"name", "max", "type"}) {
      plain += plain_attribute(tag.substr(0, end), attribute);
    }
  }
  return plain + (tag[end - 1] == '/' ? "/>" : ">");
}

/// An NFO file may have several root elements, a URL after them, and bare ampersands. Leaving out
/// the prolog also leaves out its encoding, which is often wrong, and any DTD. Only plain tags and
/// text remain, because libxml2 takes quadratic time for attributes and namespaces.
std::string nfo_as_xml(std::string_view text) {
  const auto lower = ascii_lower(text);
  auto start = text.size();
  for (const auto* root : {"<movie", "<episodedetails", "<tvshow", "<musicvideo", "<markers"}) {
    start = std::min(start, lower.find(root));
  }
  constexpr std::string_view cdata = "<![CDATA[";
  std::string xml = "<nfo>";
  for (auto rest = text.substr(start); !rest.empty();) {
    if (rest.starts_with(cdata)) {
      xml += markup_escaped(take_through(rest, "]]>").substr(cdata.size()));
    } else if (rest.starts_with("<!") || rest.starts_with("<?")) {
      take_through(rest, rest.starts_with("<!--") ? "-->" : ">");
    } else if (rest.front() == '<') {
      xml += take_nfo_tag(rest);
    } else {
      const bool is_bare = rest.front() == '&' && !starts_with_xml_reference(rest);
      xml += is_bare ? std::string_view("&amp;") : rest.substr(0, 1);
      rest.remove_prefix(1);
    }
  }
  std::ranges::replace_if(
      xml, [](unsigned char c) { return c < ' '; }, ' ');
  return xml + "</nfo>";
}

/// The child elements with one of the space-separated `names`.
std::unique_ptr<xmlDoc, decltype(&xmlFreeDoc)> read_lenient_xml(std::string_view text) {
  const auto xml = nfo_as_xml(text);
  return {
      xmlReadMemory(xml.data(), static_cast<int>(xml.size()), nullptr, "UTF-8",
                    XML_PARSE_RECOVER | XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING),
      &xmlFreeDoc};
}

XmlElements xml_children(const xmlNode* parent, std::string_view names) {
  XmlElements found;
  for (const auto* node = parent->children; node != nullptr; node = node->next) {
    if (node->type == XML_ELEMENT_NODE &&
        is_one_of(ascii_lower(reinterpret_cast<const char*>(node->name)), names)) {
      found.push_back(node);
    }
  }
  return found;
}

void append_distinct(std::string& list, std::string_view separator, const std::string& value) {
  if (!value.empty() && list != value && list.size() < plot_bytes_max) {
    list.append(list.empty() ? "" : separator).append(value);
  }
}

/// With single spaces, and without Kodi's marks for line breaks, bold and italics.
std::string xml_text(const xmlNode* element) {
  const std::unique_ptr<xmlChar, xmlFreeFunc> content(xmlNodeGetContent(element), xmlFree);
  std::string_view rest = content ? reinterpret_cast<const char*>(content.get()) : "";
  std::string text;
  while (!rest.empty() && text.size() <= plot_bytes_max + 4) {
    const auto mark = rest.substr(0, rest.substr(0, 4).find(']') + 1);
    const bool is_mark = is_one_of(mark, "[CR] [B] [/B] [I] [/I]");
    if (mark == "[CR]" || static_cast<unsigned char>(rest.front()) <= ' ') {
      text.append(text.empty() || text.back() == ' ' ? "" : " ");
    } else if (!is_mark) {
      text += rest.front();
    }
    rest.remove_prefix(is_mark ? mark.size() : 1);
  }
  return std::string(ascii_trim(text));
}

/// The first of these elements that has text.
std::string nfo_field(const xmlNode* root, std::initializer_list<std::string_view> names) {
  for (const auto name : names) {
    for (const auto* element : xml_children(root, name)) {
      if (auto text = xml_text(element); !text.empty()) {
        return text;
      }
    }
  }
  return {};
}

std::uint32_t nfo_year(const xmlNode* root) {
  for (const auto* name : {"year", "premiered", "aired", "releasedate"}) {
    // Kodi writes an unknown date as the day before 1970.
    const auto text = nfo_field(root, {name});
    if (const auto year = leading_number(text); year > 1800 && text != "1969-12-31") {
      return year;
    }
  }
  return 0;
}

std::string nfo_keywords(const xmlNode* root) {
  std::string words;
  for (const auto* element : xml_children(root, "originaltitle set director tag")) {
    const auto name = nfo_field(element, {"name"});
    append_distinct(words, "; ", name.empty() ? xml_text(element) : name);
  }
  for (const auto* actor : xml_children(root, "actor")) {
    append_distinct(words, "; ", nfo_field(actor, {"name"}));
  }
  return words;
}

std::string xml_attribute(const xmlNode* element, const char* name) {
  const std::unique_ptr<xmlChar, xmlFreeFunc> value(
      xmlGetProp(element, reinterpret_cast<const xmlChar*>(name)), xmlFree);
  return value ? reinterpret_cast<const char*>(value.get()) : "";
}

/// A decimal such as "7.8" or "7,8" in thousandths.
std::uint64_t nfo_thousandths(std::string_view text) {
  const auto whole = take_field(text, ".,");
  auto fraction = std::string(text.substr(0, std::min<std::size_t>(3, text.size())));
  fraction.resize(std::min(fraction.size(), fraction.find_first_not_of("0123456789")));
  fraction.resize(3, '0');
  return whole.starts_with('-')
             ? 0
             : std::uint64_t{1000} * leading_number(whole) + leading_number(fraction);
}

/// Kodi writes a rating of zero where there is none. `best` may be zero.
void add_nfo_rating(std::string source, std::string_view value, std::uint32_t best,
                    std::string votes, FilmCredits& credits) {
  const auto tenths = (nfo_thousandths(value) + 50) / 100;
  if (best == 0 || tenths > std::uint64_t{10} * best) {
    best = tenths > 100 ? 100 : 10;
  }
  std::erase_if(votes, [](char c) { return c < '0' || c > '9'; });
  if (source == "themoviedb") {
    source = "tmdb";
  } else if (source == "default" || source == "nfo") {
    source.clear();
  }
  if (tenths != 0 && tenths <= 10 * std::uint64_t{std::min(best, 100U)}) {
    credits.ratings.push_back(
        {std::move(source), static_cast<std::uint32_t>(tenths), best, leading_number(votes)});
  }
}

/// Kodi writes a list of ratings. Jellyfin and older versions of Kodi write single elements.
void take_nfo_ratings(const xmlNode* root, FilmCredits& credits) {
  const auto add_all = [&credits](const xmlNode* parent) {
    const auto votes = nfo_field(parent, {"votes"});
    for (const auto* rating : xml_children(parent, "rating communityrating")) {
      const bool is_nested = !xml_children(rating, "value").empty();
      add_nfo_rating(xml_attribute(rating, "name"),
                     is_nested ? nfo_field(rating, {"value"}) : xml_text(rating),
                     leading_number(xml_attribute(rating, "max")),
                     is_nested ? nfo_field(rating, {"votes"}) : votes.substr(0, 16), credits);
    }
  };
  std::ranges::for_each(xml_children(root, "ratings"), add_all);
  if (credits.ratings.empty()) {
    add_all(root);
  }
  add_nfo_rating("critics", nfo_field(root, {"criticrating"}), 100, "", credits);
}

/// "US:PG-13 / US:Rated PG-13" and "Rated PG-13 for violence" both give "PG-13".
std::string nfo_age_rating(const xmlNode* root) {
  auto text = nfo_field(root, {"mpaa", "certification", "customrating"});
  text.resize(std::min({text.size(), text.find(" / "), text.find(" for ")}));
  const auto rating = ascii_trim(std::string_view(text).substr(text.find(':') + 1));
  return std::string(rating.substr(rating.starts_with("Rated ") ? 6 : 0));
}

std::string nfo_unique_id(const xmlNode* root, const std::string& type) {
  for (const auto* id : xml_children(root, "uniqueid")) {
    if (xml_attribute(id, "type") == type) {
      return xml_text(id);
    }
  }
  return nfo_field(root, {type + "id", type + "_id"});
}

FilmCredits nfo_credits(const xmlNode* root) {
  FilmCredits credits{.age_rating = nfo_age_rating(root),
                      .tmdb_id = nfo_unique_id(root, "tmdb"),
                      .imdb_id = nfo_unique_id(root, "imdb")};
  for (const auto* actor : xml_children(root, "actor")) {
    // Jellyfin lists producers and composers as actors with another type.
    const auto type = ascii_lower(nfo_field(actor, {"type"}));
    if (auto name = nfo_field(actor, {"name"});
        !name.empty() && (type.empty() || is_one_of(type, "actor gueststar"))) {
      credits.cast.push_back({std::move(name), nfo_field(actor, {"role"})});
    }
  }
  for (const auto* director : xml_children(root, "director")) {
    append_distinct(credits.directors, "; ", xml_text(director));
  }
  if (const auto sets = xml_children(root, "set"); !sets.empty()) {
    const bool is_nested = !xml_children(sets.front(), "name overview").empty();
    credits.collection = is_nested ? nfo_field(sets.front(), {"name"}) : xml_text(sets.front());
  }
  take_nfo_ratings(root, credits);
  return credits;
}

StatedViewing nfo_viewing(const xmlNode* root) {
  StatedViewing viewing{leading_number(nfo_field(root, {"playcount"}))};
  // Jellyfin also counts the plays that were given up, and its mark says which it was.
  if (const auto mark = ascii_lower(nfo_field(root, {"watched"})); !mark.empty()) {
    viewing.play_count = is_one_of(mark, "true 1") ? std::max(viewing.play_count, 1U) : 0;
  }
  ProbeAnswer played;
  offer_capture_time(nfo_field(root, {"lastplayed"}), played);
  viewing.played_at_ms = std::max<std::int64_t>(played.taken_at_s.value_or(0), 0) * 1000;
  for (const auto* resume : xml_children(root, "resume")) {
    viewing.position_ms = nfo_thousandths(nfo_field(resume, {"position"}));
  }
  viewing.is_favourite = is_one_of(ascii_lower(nfo_field(root, {"isuserfavorite"})), "true 1");
  // Kodi and Jellyfin rate from 1 to 10. Half a star counts as a whole one.
  if (const auto rating = nfo_thousandths(nfo_field(root, {"userrating"}));
      rating != 0 && rating <= 10'000) {
    viewing.rating = static_cast<std::uint8_t>(std::max<std::uint64_t>((rating + 1000) / 2000, 1));
  }
  return viewing;
}

/// Jellyfin writes the first name of each kind, and Kodi the second, with -1 for none.
void take_place_of_special(const xmlNode* root, FilmFacts& facts) {
  const auto number = [root](std::string_view one, std::string_view other) {
    const auto first = leading_number(nfo_field(root, {one}));
    return first != 0 ? first : leading_number(nfo_field(root, {other}));
  };
  facts.before_season = number("airsafter_season", "displayafterseason");
  if (facts.before_season != 0) {
    facts.before_episode = std::numeric_limits<std::uint32_t>::max();
    return;
  }
  facts.before_season = number("airsbefore_season", "displayseason");
  facts.before_episode = number("airsbefore_episode", "displayepisode");
}

const nlohmann::json& json_member(const nlohmann::json& object, const char* name) {
  static const nlohmann::json none;
  const auto found = object.find(name);
  return found == object.end() ? none : *found;
}

std::string json_string(const nlohmann::json& value) {
  return value.is_string() ? value.get<std::string>() : std::string();
}

}  // namespace

ProbeAnswer parse_nfo(std::string_view content) {
  const auto document = read_lenient_xml(decode_prose(content));
  const auto* top = document ? xmlDocGetRootElement(document.get()) : nullptr;
  const auto roots =
      top == nullptr ? XmlElements() : xml_children(top, "movie musicvideo episodedetails tvshow");
  ProbeAnswer answer;
  if (roots.empty()) {
    return answer;
  }
  const auto* root = roots.front();
  const auto kind = ascii_lower(reinterpret_cast<const char*>(root->name));
  auto& facts = answer.details.film;
  answer.readable = true;
  answer.kind = ItemKind::video;
  answer.details.year = nfo_year(root);
  if (auto date = nfo_field(root, {"aired", "premiered", "releasedate"});
      leading_number(date) > 1800 && date != "1969-12-31") {
    answer.details.tags["releasedate"] = date.substr(0, std::string_view("2000-01-31").size());
  }
  answer.keywords = nfo_keywords(root);
  facts.credits = nfo_credits(root);
  facts.viewing = nfo_viewing(root);
  if (auto sort_title = nfo_field(root, {"sorttitle"}); !sort_title.empty()) {
    answer.details.tags["titlesort"] = std::move(sort_title);
  }
  for (const auto* genre : xml_children(root, "genre")) {
    append_distinct(answer.details.genre, "; ", xml_text(genre));
  }
  for (const auto* each : kind == "episodedetails" ? roots : XmlElements{root}) {
    append_distinct(answer.title, " / ", nfo_field(each, {"title", "localtitle"}));
    append_distinct(facts.plot, " ", nfo_field(each, {"plot", "outline"}));
  }
  if (kind == "episodedetails") {
    facts.role = VideoRole::episode;
    facts.series = nfo_field(root, {"showtitle"});
    const auto season = nfo_field(root, {"season"});
    facts.season = season.empty() || season.starts_with('-') ? 1 : leading_number(season);
    facts.episode = leading_number(nfo_field(root, {"episode"}));
    const auto last = leading_number(nfo_field(roots.back(), {"episodenumberend", "episode"}));
    facts.last_episode = last > facts.episode ? last : 0;
    take_place_of_special(root, facts);
  } else if (kind != "tvshow") {
    facts.role = VideoRole::film;
    const auto edition = nfo_field(root, {"edition"});
    facts.edition = edition == "NONE" ? "" : edition;
  }
  return answer;
}

ProbeAnswer parse_takeout_json(std::string_view content) {
  const auto json = input::json_or_null<nlohmann::json>(content);
  const auto stamp = json_string(json_member(json_member(json, "photoTakenTime"), "timestamp"));
  ProbeAnswer answer;
  answer.is_hidden =
      json_member(json, "trashed") == true || json_member(json, "inLockedFolder") == true;
  answer.readable = !stamp.empty() || answer.is_hidden;
  std::int64_t seconds = 0;
  std::from_chars(stamp.data(), stamp.data() + stamp.size(), seconds);
  if (seconds != 0 && seconds != -1) {
    answer.taken_at_s = seconds;
    answer.details.clock = ClockKind::utc;
  }
  answer.keywords = json_string(json_member(json, "description"));
  if (!answer.keywords.empty()) {
    answer.details.tags["caption"] = answer.keywords;
  }
  for (const auto& person : json_member(json, "people")) {
    append_distinct(answer.keywords, "; ", json_string(json_member(person, "name")));
  }
  return answer;
}

ProbeAnswer parse_xmp(std::string_view content) {
  ProbeAnswer answer;
  read_photo_metadata(ByteSource(std::string_view()), decode_prose(content), answer);
  answer.readable = true;
  return answer;
}

ProbeAnswer parse_description(std::string_view extension, std::string_view content) {
  if (extension == "nfo") {
    return parse_nfo(content);
  }
  if (extension == "idx") {
    return parse_vobsub_index(content);
  }
  return extension == "xmp" ? parse_xmp(content) : parse_takeout_json(content);
}

std::vector<Chapter> parse_media_markers(std::string_view text) {
  const auto document = read_lenient_xml(text);
  const auto* top = document ? xmlDocGetRootElement(document.get()) : nullptr;
  std::vector<Chapter> chapters;
  for (const auto* list : top == nullptr ? XmlElements() : xml_children(top, "markers")) {
    for (const auto* marker : xml_children(list, "marker")) {
      if (const auto start_ms = chapter_time_ms(nfo_field(marker, {"time"}))) {
        chapters.push_back({*start_ms, nfo_field(marker, {"name"})});
      }
    }
  }
  return chapters;
}

void take_film_tags(const std::function<std::string(const char*)>& tag, ProbeAnswer& answer) {
  auto& facts = answer.details.film;
  for (const auto* key :
       {"com.apple.quicktime.make", "com.apple.quicktime.content.identifier",
        "com.apple.quicktime.location.ISO6709", "com.android.version", "make", "firmware"}) {
    facts.role = tag(key).empty() ? facts.role : VideoRole::clip;
  }
  if (tag("location").find_first_of("+-") == 0 ||  // Coordinates, as in ISO 6709.
      !tag("com.apple.quicktime.location.ISO6709").empty()) {
    facts.role = VideoRole::clip;
    answer.details.tags["gps"] = "yes";  // Its name or an NFO file may yet give it another role.
  }
  facts.plot = tag("synopsis").empty() ? tag("description") : tag("synopsis");
  facts.series = tag("show");
  if (!facts.series.empty()) {
    facts.role = VideoRole::episode;
    facts.season = leading_number(tag("season_number"));
    facts.episode = leading_number(tag("episode_sort"));
  }
}

}  // namespace hearth::home
