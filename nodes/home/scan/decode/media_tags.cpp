#include "nodes/home/scan/decode/media_tags.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/decode/description_text.hpp"
#include "nodes/home/scan/decode/tag_forms.hpp"
#include "nodes/home/scan/song_files.hpp"

#include <algorithm>
#include <cmath>
#include <unordered_map>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::size_t tag_values_max = 64;
constexpr std::size_t tag_names_max = 256;

constexpr std::uint64_t no_chapter_start = UINT64_MAX;

/// The tags that become fields of their own, or other tags. Their keys are as in `TextTag`.
constexpr std::pair<std::string_view, std::string_view> tag_synonyms[] = {
    {"title", "tit2 ©nam comapplequicktimetitle"},
    {"artist", "tpe1 ©art comapplequicktimeartist"},
    {"album", "talb ©alb wmalbumtitle product comapplequicktimealbum"},
    {"albumartist", "tpe2 aart wmalbumartist"},
    {"genre", "tcon ©gen wmgenre"},
    {"track", "tracknumber trck trkn wmtracknumber partnumber"},
    {"disc", "discnumber tpos disk wmpartofset"},
    {"compilation", "tcmp cpil wmiscompilation itunescompilation"},
    {"lyrics", "unsyncedlyrics syncedlyrics ©lyr wmlyrics"},
    {"make", "comapplequicktimemake comandroidmanufacturer"},
    {"model", "comapplequicktimemodel comandroidmodel"},
    {"originalyear", "wmoriginalreleaseyear"},
    {"stik", "itunesmediatype"},
    {"itunnorm", "itunnorm comment:itunnorm"},
    {"r128trackgain", "r128trackgain"},
    {"r128albumgain", "r128albumgain"}};

/// Prefixes of the tags that would only add noise to a search.
constexpr std::string_view technical_tags[] = {"encod",
                                               "tenc",
                                               "tsse",
                                               "tlen",
                                               "tlan",
                                               "tflt",
                                               "tden",
                                               "tdtg",
                                               "tdly",
                                               "©too",
                                               "©enc",
                                               "wmencod",
                                               "wmlanguage",
                                               "mediaprimary",
                                               "mediasecondary",
                                               "wmmediaclass",
                                               "wmtrack",
                                               "fingerprint",
                                               "musicmagic",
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

const std::unordered_map<std::string_view, std::string_view>& names_by_key() {
  static const auto names = [] {
    std::unordered_map<std::string_view, std::string_view> all;
    const auto add = [&all](std::string_view name, std::string_view keys) {
      while (!keys.empty()) {
        all.emplace(take_field(keys, " "), name);
      }
    };
    for (const auto& tag : text_tags) {
      add(tag.name, tag.keys);
    }
    for (const auto& [name, keys] : tag_synonyms) {
      add(name, keys);
    }
    return all;
  }();
  return names;
}

/// Empty for a technical tag.
std::string common_tag_name(std::string_view name) {
  auto common = ascii_lower(name);
  std::erase_if(common,
                [](char c) { return c == ' ' || c == '_' || c == '-' || c == '.' || c == '/'; });
  if (const auto known = names_by_key().find(common); known != names_by_key().end()) {
    return std::string(known->second);
  }
  const auto starts_it = [&common](std::string_view prefix) { return common.starts_with(prefix); };
  // A description, a language or a user's address may follow these.
  if (starts_it("lyrics:") || (starts_it("lyrics") && common.size() == 9)) {
    return "lyrics";
  }
  if (starts_it("rating:")) {
    return "fmpsrating";
  }
  return starts_it("comment:itun") || std::ranges::any_of(technical_tags, starts_it) ? "" : common;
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
  if (value.empty() || common.empty() || add_vorbis_chapter(common, value) ||
      values_.size() >= tag_names_max) {
    return;
  }
  auto& values = values_[std::move(common)];
  if (values.size() < tag_values_max && std::ranges::find(values, value) == values.end()) {
    values.emplace_back(value);
  }
}

/// "CHAPTER001" has the time, and "CHAPTER001NAME" the title.
bool MediaTags::add_vorbis_chapter(std::string_view name, std::string_view value) {
  constexpr std::string_view prefix = "chapter";
  if (!name.starts_with(prefix) || name.find_first_of("0123456789") != prefix.size()) {
    return false;
  }
  if (const auto number = leading_number(name.substr(prefix.size())); number <= chapters_max) {
    auto& chapter = chapters_.try_emplace(number, Chapter{no_chapter_start}).first->second;
    if (name.ends_with("name")) {
      chapter.title = value;
    } else if (name.back() <= '9') {
      chapter.start_ms = chapter_time_ms(value).value_or(no_chapter_start);
    }
  }
  return true;
}

void MediaTags::add_chapter(Chapter chapter) {
  if (chapters_.size() < chapters_max) {
    chapters_.emplace(chapters_.size(), std::move(chapter));
  }
}

void MediaTags::fall_back_on(MediaTags weaker) {
  values_.merge(weaker.values_);
  if (chapters_.empty()) {
    chapters_ = std::move(weaker.chapters_);
  }
}

void MediaTags::convert_code_page() {
  std::vector<std::string*> legacy;
  std::string pooled;
  const auto gather = [&](std::string& value) {
    if (!is_utf8(value)) {
      legacy.push_back(&value);
      pooled.append(value).push_back('\n');
    }
  };
  for (auto& tag : values_) {
    std::ranges::for_each(tag.second, gather);
  }
  for (auto& [number, chapter] : chapters_) {
    gather(chapter.title);
  }
  if (legacy.empty()) {
    return;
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

void MediaTags::set(const std::string& name, std::string value) {
  if (!value.empty()) {
    values_.try_emplace(name, std::vector{std::move(value)});
  }
}

/// Takes a tag such as "3/12", and leaves the total under `total_name`.
std::string MediaTags::take_count(const std::string& name, const std::string& total_name) {
  auto count = take(name);
  auto total = leading_number(take(total_name));
  if (const auto slash = count.find('/'); total == 0 && slash != std::string::npos) {
    total = leading_number(ascii_trim(std::string_view(count).substr(slash + 1)));
  }
  set(total_name, total == 0 ? "" : std::to_string(total));
  return count;
}

std::string MediaTags::take_lyrics() {
  const auto tag = values_.extract("lyrics");
  if (!tag) {
    return {};
  }
  const auto is_timed = [](std::string_view text) {
    return text.find("[0") != std::string_view::npos && text.find(':') != std::string_view::npos;
  };
  auto& values = tag.mapped();
  const auto timed = std::ranges::find_if(values, is_timed);
  auto lyrics = std::move(timed != values.end() ? *timed : values.front());
  return words_of_lyrics(lyrics).empty() ? std::string() : std::move(lyrics);
}

std::string MediaTags::lyrics() && {
  convert_code_page();
  return take_lyrics();
}

/// A year tag and a date tag may stand side by side. A mere year is no text tag.
void MediaTags::settle_dates(ProbeAnswer& answer) {
  if (const auto year = take("originalyear"); !year.empty()) {
    values_["originaldate"].push_back(year);
  }
  for (const std::string name : {"date", "releasedate", "originaldate"}) {
    const auto tag = values_.extract(name);
    std::string best;
    for (const auto& value : tag ? tag.mapped() : std::vector<std::string>()) {
      if (auto date = normal_date(value); date.starts_with(best)) {
        best = std::move(date);
      }
    }
    answer.details.year = answer.details.year != 0 ? answer.details.year : leading_number(best);
    if (answer.kind == ItemKind::audio && (name != "date" || best.size() > 4)) {
      set(name, std::move(best));
    }
  }
}

/// Opus allows only R128 tags, so they win. Sound Check is the last resort.
void MediaTags::settle_loudness() {
  for (const std::string level : {"track", "album"}) {
    const auto gain_name = "replaygain_" + level + "_gain";
    const auto peak_name = "replaygain_" + level + "_peak";
    auto gain = gain_text(leading_decimal(take(gain_name)));
    set(peak_name, peak_text(leading_decimal(take(peak_name))));
    set(gain_name, gain_text(gain_of_r128(take("r128" + level + "gain"))));
    set(gain_name, std::move(gain));
  }
  if (const auto check = read_sound_check(take("itunnorm")); !has("replaygain_track_gain")) {
    set("replaygain_track_gain", gain_text(check.gain_db));
    set("replaygain_track_peak", peak_text(check.peak));
  }
}

/// These are the tags in which Audiobookshelf finds a book's series. See also `name_book_series`.
void MediaTags::settle_series() {
  set("series", take("show"));
  if (has("series")) {
    set("seriespart", take(has("episodeid") ? "episodeid" : "part"));
  }
  // A movement's number is cut to a whole one.
  if (const auto number = values_.find("movementnumber");
      number != values_.end() && !number->second.empty() && number->second.front().contains('.')) {
    set("seriespart", number->second.front());
  }
}

void MediaTags::settle_works() {
  // Some taggers write a movement's name where Picard writes its number.
  const auto number = take_count("movementnumber", "movementtotal");
  if (leading_number(number) != 0) {
    set("movementnumber", std::to_string(leading_number(number)));
  } else if (!number.starts_with('0')) {
    set("movement", number);
  }
  // In ID3, iTunes keeps the work in the frame that others use for the grouping.
  const bool is_work =
      !has("work") && (has("grouping") || has("movement") || has("movementnumber"));
  set(is_work ? "work" : "grouping", take("tit1"));
  set("showmovement", leading_number(take("showmovement")) != 0 ? "1" : "");
  const auto bpm = leading_decimal(take("bpm")).value_or(0);
  set("bpm", bpm >= 1 && bpm < 1000 ? std::to_string(std::lround(bpm)) : "");
  // FFmpeg calls ID3's conductor a performer.
  if (has("performer") && has("conductor") && values_["performer"] == values_["conductor"]) {
    values_.erase("performer");
  }
}

void MediaTags::settle_opinions(ProbeAnswer& answer) {
  auto& details = answer.details;
  const auto advisory = take("explicit");
  set("explicit", advisory == "2" ? "clean" : (is_one_of(advisory, "1 4") ? "explicit" : ""));
  // FFmpeg calls the advisory of an MP4 file its rating.
  if (has("rating") && values_["rating"].front() == advisory) {
    values_.erase("rating");
  }
  for (const auto& [name, scale] : {std::pair{"popm", RatingScale::popm},
                                    {"wmshareduserrating", RatingScale::windows},
                                    {"fmpsrating", RatingScale::fraction},
                                    {"rate", RatingScale::percent},
                                    {"rating", RatingScale::unstated}}) {
    const auto tag =
        answer.kind == ItemKind::audio ? values_.extract(name) : decltype(values_)::node_type();
    for (const auto& value : tag ? tag.mapped() : std::vector<std::string>()) {
      details.rating = details.rating != 0 ? details.rating : stars_in(value, scale);
    }
  }
  const auto media_kinds = take("stik") + ' ' + take("mediatype");
  const auto types = values_.find("releasetype");
  details.is_audiobook =
      answer.kind == ItemKind::audio &&
      (is_one_of("2", media_kinds) || names_audiobooks(media_kinds) ||
       names_audiobooks(details.genre) ||
       (types != values_.end() && std::ranges::any_of(types->second, names_audiobooks)));
}

/// Most models repeat their maker, as "NIKON D750" does "NIKON CORPORATION". Both stay keywords.
void MediaTags::settle_camera() {
  const auto first_of = [this](const std::string& name) {
    const auto tag = values_.find(name);
    return tag == values_.end() || tag->second.empty() ? std::string() : tag->second.front();
  };
  const auto make = first_of("make");
  const auto model = first_of("model");
  const bool repeats = ascii_lower(model).starts_with(ascii_lower(make.substr(0, make.find(' '))));
  set("camera", repeats ? model : std::string(ascii_trim(make + ' ' + model)));
}

/// A single chapter divides nothing.
void MediaTags::take_chapters(ProbeAnswer& answer) {
  if (const auto markers = take("overdrivemediamarkers"); !markers.empty() && chapters_.empty()) {
    for (auto& chapter : parse_media_markers(markers)) {
      add_chapter(std::move(chapter));
    }
  }
  auto& chapters = answer.details.chapters;
  for (auto& [number, chapter] : chapters_) {
    if (chapter.start_ms < answer.duration_ms) {
      chapters.push_back(std::move(chapter));
    }
  }
  std::ranges::stable_sort(chapters, {}, &Chapter::start_ms);
  const auto starts_with_it = [](const Chapter& a, const Chapter& b) {
    return a.start_ms == b.start_ms;
  };
  chapters.erase(std::unique(chapters.begin(), chapters.end(), starts_with_it), chapters.end());
  chapters.resize(chapters.size() > 1 ? std::min(chapters.size(), chapters_max) : 0);
  for (std::size_t i = 0; i < chapters.size(); ++i) {
    if (chapters[i].title.empty()) {
      chapters[i].title = "Chapter " + std::to_string(i + 1);
    }
  }
}

void MediaTags::fill(ProbeAnswer& answer) && {
  convert_code_page();
  auto& details = answer.details;
  answer.title = take("title");
  answer.artist = take("artist");
  if (answer.artist.empty()) {
    answer.artist = take(has("artists") ? "artists" : "author");
  }
  answer.album = take("album");
  const auto track = take_count("track", "totaltracks");
  answer.track = leading_number(track);
  details.album_artist = take(has("albumartist") ? "albumartist" : "albumartists");
  details.genre = take("genre");
  details.disc = leading_number(take_count("disc", "totaldiscs"));
  read_vinyl_position(track, answer);
  settle_dates(answer);
  settle_loudness();
  if (answer.kind == ItemKind::audio) {
    settle_series();
  }
  settle_works();
  settle_camera();
  settle_opinions(answer);
  take_chapters(answer);
  auto lyrics = words_of_lyrics(take_lyrics());
  details.has_lyrics = answer.kind == ItemKind::audio && !lyrics.empty();
  set("lyrics", std::move(lyrics));
  for (auto next = values_.begin(); next != values_.end();) {
    if (const auto name = (next++)->first; text_tag_named(name) != nullptr) {
      details.tags.emplace(name, take(name));
    }
  }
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
