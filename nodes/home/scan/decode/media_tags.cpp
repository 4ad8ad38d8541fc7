#include "nodes/home/scan/decode/media_tags.hpp"

#include "messages/base/legacy_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/ascii.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::size_t tag_values_max = 64;
constexpr std::size_t tag_names_max = 256;

constexpr std::pair<std::string_view, std::string_view> tag_synonyms[] = {
    {"tracknumber", "track"},
    {"partnumber", "track"},
    {"discnumber", "disc"},
    {"disk", "disc"},
    {"year", "date"},
    {"wmyear", "date"},
    {"datereleased", "date"},
    {"daterecorded", "date"},
    {"tcmp", "compilation"},
    {"wmiscompilation", "compilation"},
    {"itunescompilation", "compilation"},
    {"unsyncedlyrics", "lyrics"},
    {"product", "album"},
    {"comapplequicktimeartist", "artist"},
    {"comapplequicktimealbum", "album"},
    {"comapplequicktimetitle", "title"}};

/// Prefixes of the tags that would only add noise to a search.
constexpr std::string_view technical_tags[] = {"encod",
                                               "replaygain",
                                               "r128",
                                               "mp3gain",
                                               "musicbrainz",
                                               "musicip",
                                               "acoustid",
                                               "accurate",
                                               "itun",
                                               "majorbrand",
                                               "minorversion",
                                               "compatiblebrands",
                                               "handlername",
                                               "vendorid",
                                               "creationtime",
                                               "duration",
                                               "length",
                                               "bps",
                                               "numberof",
                                               "statistics",
                                               "tracktotal",
                                               "totaltracks",
                                               "disctotal",
                                               "totaldiscs",
                                               "id3v2priv",
                                               "coverart",
                                               "metadatablockpicture",
                                               "language",
                                               "timecode",
                                               "location",
                                               "comandroid",
                                               "comapplequicktimelocation",
                                               "comapplequicktimecreation",
                                               "wmfsdk",
                                               "isvbr",
                                               "deviceconformance",
                                               "gapless"};

/// Empty for a technical tag.
std::string common_tag_name(std::string_view name) {
  auto common = ascii_lower(name);
  std::erase_if(common,
                [](char c) { return c == ' ' || c == '_' || c == '-' || c == '.' || c == '/'; });
  for (const auto& tag : text_tags) {
    if (is_one_of(common, tag.keys)) {
      return std::string(tag.name);
    }
  }
  for (const auto& [synonym, meaning] : tag_synonyms) {
    if (common == synonym) {
      return std::string(meaning);
    }
  }
  const auto starts_it = [&common](std::string_view prefix) { return common.starts_with(prefix); };
  return starts_it("comment:itun") || std::ranges::any_of(technical_tags, starts_it) ? "" : common;
}

/// Finds the year in "1999", "1999-05-17", "19990517" and "17/05/1999".
std::uint32_t year_in(std::string_view date) {
  while (!date.empty()) {
    if (const auto year = leading_number(take_field(date, " -./").substr(0, 4)); year >= 1000) {
      return year;
    }
  }
  return 0;
}

/// Reads a position on a record, such as "A1", "B-2" or "C". Each side counts as a disc.
void read_vinyl_position(std::string_view tag, ProbeAnswer& answer) {
  const auto text = ascii_lower(take_field(tag, "/"));
  if (text.empty() || text[0] < 'a' || text[0] > 'z') {
    return;
  }
  const auto digits = text.find_first_not_of(" .-", 1);
  answer.track = digits == std::string::npos ? 1 : leading_number(text.substr(digits));
  if (answer.track != 0) {
    const auto side = static_cast<std::uint32_t>(text[0] - 'a');
    // The second record of a set may start at A again.
    const auto sides_before = 2 * (std::max(answer.details.disc, 1U) - 1);
    answer.details.disc = 1 + std::max(side, sides_before + side % 2);
  }
}

/// Whether accented letters stand singly among ASCII letters, as in "Björk". Other scripts have
/// runs of high bytes, or at most one ASCII letter as the second byte of each character.
bool is_latin_script(std::string_view bytes) {
  std::string shape = ascii_lower(bytes);
  for (auto& c : shape) {
    c = static_cast<std::uint8_t>(c) >= 0x80 ? 'H' : (c >= 'a' && c <= 'z' ? 'a' : ' ');
  }
  const auto has = [&shape](const char* part) { return shape.find(part) != std::string::npos; };
  return !has("HH") && (has("aaH") || has("Haa"));
}

}  // namespace

void MediaTags::add(std::string_view name, std::string_view value) {
  value = ascii_trim(value.substr(0, value.find('\0')));
  auto common = common_tag_name(name);
  if (value.empty() || common.empty() || values_.size() >= tag_names_max) {
    return;
  }
  auto& values = values_[std::move(common)];
  if (values.size() < tag_values_max && std::ranges::find(values, value) == values.end()) {
    values.emplace_back(value);
  }
}

void MediaTags::convert_code_page() {
  std::vector<std::string*> legacy;
  std::string pooled;
  for (auto& tag : values_) {
    for (auto& value : tag.second) {
      if (!is_utf8(value)) {
        legacy.push_back(&value);
        pooled.append(value).push_back('\n');
      }
    }
  }
  const auto* encoding = guess_encoding(pooled);
  const bool is_other_script =
      !is_one_of(encoding, "windows-1250 windows-1252 windows-1254 windows-1257 ISO-8859-2");
  for (auto* value : legacy) {
    const bool stands_apart = is_other_script && is_latin_script(*value);
    *value = convert_to_utf8(*value, stands_apart ? guess_encoding(*value) : encoding);
    // ID3v1 cuts a text after 30 bytes, also inside a character.
    if (constexpr std::string_view cut = "\uFFFD"; value->ends_with(cut)) {
      value->resize(value->size() - cut.size());
    }
  }
}

std::string MediaTags::take(const std::string& name) {
  std::string joined;
  if (const auto tag = values_.extract(name)) {
    for (const auto& value : tag.mapped()) {
      joined.append(joined.empty() ? "" : "; ").append(value);
    }
  }
  return joined;
}

void MediaTags::fill(ProbeAnswer& answer) && {
  convert_code_page();
  auto& details = answer.details;
  answer.title = take("title");
  answer.artist = take("artist");
  for (const auto* name : {"artists", "author"}) {
    if (answer.artist.empty()) {
      answer.artist = take(name);
    }
  }
  answer.album = take("album");
  const auto track = take("track");
  answer.track = leading_number(track);
  details.album_artist = take("albumartist");
  details.genre = take("genre");
  for (const auto& tag : text_tags) {
    if (const std::string name(tag.name); has(name)) {
      details.tags.emplace(name, take(name));
    }
  }
  details.disc = leading_number(take("disc"));
  read_vinyl_position(track, answer);
  details.year = year_in(take(values_.contains("date") ? "date" : "originaldate"));
  details.is_compilation = is_one_of(ascii_lower(take("compilation")), "1 true yes");

  // Short values come first, so that lyrics cannot push a name out.
  std::vector<std::string_view> others;
  for (const auto& tag : values_) {
    others.insert(others.end(), tag.second.begin(), tag.second.end());
  }
  std::ranges::stable_sort(others, {}, [](std::string_view value) { return value.size(); });
  for (const auto value : others) {
    if (answer.keywords.size() < keywords_bytes_max && !answer.keywords.ends_with(value)) {
      answer.keywords.append(answer.keywords.empty() ? "" : " ").append(value);
    }
  }
}

}  // namespace hearth::home
