#include "actors/library/marks/smart_fields.hpp"

#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/text_tags.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <span>

namespace hearth::home {

namespace {

struct NamedSmartField {
  std::string_view name;
  SmartField field;
};

/// The fields that rules can use besides the tags in `text_tags`, under Navidrome's names.
constexpr NamedSmartField smart_fields[] = {
    {"title", {SmartSource::title}},
    {"artist", {SmartSource::artist}},
    {"album", {SmartSource::album}},
    {"albumartist", {SmartSource::album_artist}},
    {"genre", {SmartSource::genre}},
    {"filepath", {SmartSource::path}},
    {"filetype", {SmartSource::extension}},
    {"codec", {SmartSource::codec}},
    {"explicitstatus", {SmartSource::explicit_status}},
    {"lyrics", {SmartSource::lyrics}},
    {"year", {SmartSource::year, SmartType::number}},
    {"tracknumber", {SmartSource::track, SmartType::number}},
    {"discnumber", {SmartSource::disc, SmartType::number}},
    {"duration", {SmartSource::duration, SmartType::number, {}, SmartBasis::files}},
    {"size", {SmartSource::size, SmartType::number, {}, SmartBasis::files}},
    {"songcount", {SmartSource::song_count, SmartType::number, {}, SmartBasis::files}},
    {"bitrate", {SmartSource::bitrate, SmartType::number}},
    {"bitdepth", {SmartSource::bit_depth, SmartType::number}},
    {"samplerate", {SmartSource::sample_rate, SmartType::number}},
    {"channels", {SmartSource::channels, SmartType::number}},
    {"compilation", {SmartSource::compilation, SmartType::number}},
    {"audiobook", {SmartSource::audiobook, SmartType::number}},
    {"hascoverart", {SmartSource::has_cover, SmartType::number}},
    {"missing", {SmartSource::missing, SmartType::number}},
    {"library_id", {SmartSource::media_folder, SmartType::number}},
    {"dateadded", {SmartSource::added, SmartType::date, {}, SmartBasis::files}},
    {"datemodified", {SmartSource::modified, SmartType::date, {}, SmartBasis::files}},
    {"random", {SmartSource::random, SmartType::number}},
    {"loved", {SmartSource::loved, SmartType::number, {}, SmartBasis::marks}},
    {"dateloved", {SmartSource::loved_at, SmartType::date, {}, SmartBasis::marks}},
    {"lastplayed", {SmartSource::played_at, SmartType::date, {}, SmartBasis::marks}},
    {"playcount", {SmartSource::play_count, SmartType::number, {}, SmartBasis::marks}},
    {"rating", {SmartSource::rating, SmartType::number, {}, SmartBasis::marks}},
    {"averagerating", {SmartSource::rating, SmartType::number, {}, SmartBasis::marks}},
    {"daterated", {SmartSource::rated_at, SmartType::date, {}, SmartBasis::marks}},
    {"bpm", {SmartSource::tag, SmartType::number, "bpm"}},
    {"tracktotal", {SmartSource::tag, SmartType::number, "totaltracks"}},
    {"disctotal", {SmartSource::tag, SmartType::number, "totaldiscs"}},
    {"rgtrackgain", {SmartSource::tag, SmartType::number, "replaygain_track_gain"}},
    {"rgtrackpeak", {SmartSource::tag, SmartType::number, "replaygain_track_peak"}},
    {"rgalbumgain", {SmartSource::tag, SmartType::number, "replaygain_album_gain"}},
    {"rgalbumpeak", {SmartSource::tag, SmartType::number, "replaygain_album_peak"}},
    {"date", {SmartSource::tag, SmartType::date, "date"}},
    {"recordingdate", {SmartSource::tag, SmartType::date, "date"}},
    {"originaldate", {SmartSource::tag, SmartType::date, "originaldate"}},
    {"releasedate", {SmartSource::tag, SmartType::date, "releasedate"}},
    {"originalyear", {SmartSource::tag, SmartType::number, "originaldate"}},
    {"releaseyear", {SmartSource::tag, SmartType::number, "releasedate"}},
    {"sorttitle", {.tag = "titlesort"}},
    {"sortalbum", {.tag = "albumsort"}},
    {"sortartist", {.tag = "artistsort"}},
    {"sortalbumartist", {.tag = "albumartistsort"}},
    {"albumtype", {.tag = "releasetype"}},
    {"albumcomment", {.tag = "albumversion"}},
    {"recordlabel", {.tag = "label"}},
    {"movementname", {.tag = "movement"}},
    {"mbz_album_id", {.tag = "musicbrainz_albumid"}},
    {"mbz_album_artist_id", {.tag = "musicbrainz_albumartistid"}},
    {"mbz_artist_id", {.tag = "musicbrainz_artistid"}},
    {"mbz_recording_id", {.tag = "musicbrainz_recording_id"}},
    {"musicbrainz_recordingid", {.tag = "musicbrainz_recording_id"}},
    {"mbz_release_track_id", {.tag = "musicbrainz_trackid"}},
    {"mbz_release_group_id", {.tag = "musicbrainz_releasegroupid"}},
};

/// With Navidrome's defaults, these entries override Hearth's fields of the same name.
constexpr NamedSmartField navidrome_fields[] = {
    {"year", {SmartSource::tag, SmartType::number, "date"}},
    {"movement", {.tag = "movementnumber"}},
    {"replaygain_track_gain", {SmartSource::tag, SmartType::number, "replaygain_track_gain"}},
    {"replaygain_track_peak", {SmartSource::tag, SmartType::number, "replaygain_track_peak"}},
    {"replaygain_album_gain", {SmartSource::tag, SmartType::number, "replaygain_album_gain"}},
    {"replaygain_album_peak", {SmartSource::tag, SmartType::number, "replaygain_album_peak"}},
};

std::optional<SmartField> field_among(std::span<const NamedSmartField> fields,
                                      std::string_view name) {
  const auto found = std::ranges::find(fields, name, &NamedSmartField::name);
  return found == fields.end() ? std::nullopt : std::optional(found->field);
}

}  // namespace

std::optional<SmartField> smart_field_named(std::string_view name, SmartDefaults defaults) {
  if (const auto field = field_among(navidrome_fields, name);
      field && defaults == SmartDefaults::navidrome) {
    return field;
  }
  if (const auto field = field_among(smart_fields, name)) {
    return field;
  }
  if (const auto* tag = text_tag_named(name)) {
    return SmartField{.tag = tag->name};
  }
  const std::string_view subject = name.starts_with("album") ? "album" : "artist";
  auto field = name.starts_with(subject) ? field_among(smart_fields, name.substr(subject.size()))
                                         : std::nullopt;
  if (!field || field->basis == SmartBasis::song) {
    return std::nullopt;
  }
  field->subject = subject == "album" ? SmartSubject::album : SmartSubject::artist;
  return field;
}

std::optional<SmartDate> SmartDate::parse(std::string_view text) {
  std::array<unsigned, 3> parts{0, 1, 1};
  const auto* at = text.data();
  const auto* end = at + text.size();
  int parts_read = 0;
  for (auto& part : parts) {
    at = std::from_chars(at, end, part).ptr;
    ++parts_read;
    if (at == end || *at++ != '-') {
      break;
    }
  }
  const auto [year, month, day] = parts;
  if (year < 1000 || year > 9999 || month > 12 || day > 31) {
    return std::nullopt;
  }
  const std::chrono::year_month_day date{std::chrono::year(static_cast<int>(year)),
                                         std::chrono::month(month), std::chrono::day(day)};
  const auto days = std::chrono::sys_days(date).time_since_epoch().count();
  return date.ok() ? std::optional(SmartDate{static_cast<double>(days) * smart_day_ms,
                                             static_cast<Precision>(parts_read - 1)})
                   : std::nullopt;
}

std::vector<std::string_view> smart_values_in(const SmartField& field, std::string_view text,
                                              std::string_view names) {
  switch (field.source) {
    case SmartSource::artist:
    case SmartSource::album_artist: return performers_in(text, names);
    case SmartSource::genre: return genres_in(text);
    case SmartSource::codec: return {text.substr(0, text.find('_'))};  // "pcm_s16le" gives "pcm".
    case SmartSource::tag: break;
    default: return {};
  }
  if (field.tag == "mood" || field.tag == "releasetype") {
    return split_tag(text, {";", "/", ","});
  }
  if (std::ranges::count(artist_role_names, field.tag) == 0) {
    return split_tag(text, {";"});
  }
  auto people = split_tag(text, {";"});
  for (const auto name : split_tag(text, {";", "/"})) {
    people.push_back(name.substr(0, name.find(" (")));  // Drops a suffix such as " (piano)".
  }
  return people;
}

}  // namespace hearth::home
