#include "nodes/home/transcode/music_tags.hpp"

#include "actors/library/entries/music_tags.hpp"
#include "nodes/home/media/byte_writer.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::transcode {

namespace {

struct TagNames {
  std::string_view name;
  /// A frame, or the description of a TXXX frame. Empty: that is the Vorbis name.
  std::string_view id3;
  std::string_view vorbis = {};  ///< Empty: `name` in capitals.
};

constexpr TagNames written_tag_names[] = {
    {"album", "TALB"},
    {"albumartist", "TPE2"},
    {"albumartistsort", "TSO2"},
    {"albumsort", "TSOA"},
    {"artist", "TPE1"},
    {"artistsort", "TSOP"},
    {"bpm", "TBPM"},
    {"comment", "COMM"},
    {"compilation", "TCMP"},
    {"composer", "TCOM"},
    {"composersort", "TSOC"},
    {"conductor", "TPE3"},
    {"date", "TDRC"},
    {"discnumber", "TPOS"},
    {"discsubtitle", "TSST"},
    {"genre", "TCON"},
    {"grouping", "TIT1"},
    {"isrc", "TSRC"},
    {"key", "TKEY"},
    {"label", "TPUB"},
    {"lyricist", "TEXT"},
    {"media", "TMED"},
    {"mood", "TMOO"},
    {"movement", "MVNM", "MOVEMENTNAME"},
    {"movementnumber", "MVIN", "MOVEMENT"},
    {"musicbrainz_albumartistid", "MusicBrainz Album Artist Id"},
    {"musicbrainz_albumid", "MusicBrainz Album Id"},
    {"musicbrainz_artistid", "MusicBrainz Artist Id"},
    {"musicbrainz_recording_id", "UFID", "MUSICBRAINZ_TRACKID"},
    {"musicbrainz_releasegroupid", "MusicBrainz Release Group Id"},
    {"musicbrainz_trackid", "MusicBrainz Release Track Id", "MUSICBRAINZ_RELEASETRACKID"},
    {"musicbrainz_workid", "MusicBrainz Work Id"},
    {"originaldate", "TDOR"},
    {"releasecountry", "MusicBrainz Album Release Country"},
    {"releasedate", "TDRL"},
    {"releasestatus", "MusicBrainz Album Status"},
    {"releasetype", "MusicBrainz Album Type"},
    {"remixer", "TPE4"},
    {"subtitle", "TIT3"},
    {"title", "TIT2"},
    {"titlesort", "TSOT"},
    {"tracknumber", "TRCK"},
};

TagNames written_names_of(std::string_view name) {
  const auto* found = std::ranges::find(written_tag_names, name, &TagNames::name);
  return found == std::end(written_tag_names) ? TagNames{name, {}} : *found;
}

std::string vorbis_name(const TagNames& names) {
  std::string upper(names.vorbis.empty() ? names.name : names.vorbis);
  for (auto& c : upper) {
    c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  }
  return upper;
}

home::TextTags tags_to_write(const home::Item& item) {
  const auto& details = item.details;
  const auto number = [](std::uint32_t value) { return value == 0 ? "" : std::to_string(value); };
  auto tags = details.tags;
  tags.insert({{"title", item.title},
               {"artist", item.artist},
               {"album", item.album},
               {"albumartist", details.album_artist},
               {"genre", details.genre},
               {"tracknumber", number(item.track)},
               {"discnumber", number(details.disc)},
               {"date", number(details.year)},
               {"compilation", details.is_compilation ? "1" : ""}});
  if (const auto advisory = details.tag("explicit"); !advisory.empty()) {
    tags.erase("explicit");
    tags["itunesadvisory"] = advisory == "explicit" ? "1" : "2";
  }
  std::erase_if(tags, [](const auto& tag) { return tag.second.empty(); });
  return tags;
}

/// Opus players read gains in 1/256 dB, to a level that is 5 dB below ReplayGain's (RFC 7845).
void add_r128_gain(home::TextTags& tags, const char* name, std::optional<double> gain_db) {
  if (gain_db) {
    tags[name] = std::to_string(std::lround(std::clamp(*gain_db - 5, -127.0, 127.0) * 256));
  }
}

std::uint64_t sync_safe(std::uint64_t size) {
  return (size & 0x7FU) | (size & 0x3F80U) << 1U | (size & 0x1FC000U) << 2U |
         (size & 0xFE00000U) << 3U;
}

}  // namespace

Bytes id3v2_tag(const home::Item& item) {
  constexpr std::uint64_t utf8 = 3;
  Bytes frames;
  for (const auto& [name, value] : tags_to_write(item)) {
    const auto names = written_names_of(name);
    const auto id = names.id3.size() == 4 ? names.id3 : "TXXX";
    Bytes body;
    media::ByteWriter out(body);
    if (id == "UFID") {
      out.text("http://musicbrainz.org").zeros(1);
    } else if (id == "COMM") {
      out.big(utf8, 1).text("XXX").zeros(1);
    } else if (id == "TXXX") {
      out.big(utf8, 1).text(names.id3.empty() ? vorbis_name(names) : std::string(names.id3));
      out.zeros(1);
    } else {
      out.big(utf8, 1);
    }
    out.text(value);
    media::ByteWriter(frames).text(id).big(sync_safe(body.size()), 4).zeros(2).bytes(body);
  }
  Bytes tag;
  media::ByteWriter(tag).text("ID3\4").zeros(2).big(sync_safe(frames.size()), 4).bytes(frames);
  return tag;
}

Bytes vorbis_comment(const home::Item& item, home::RenditionFormat format) {
  constexpr std::size_t fields_bytes_max = 7900;
  constexpr std::string_view vendor = "Hearth";
  auto tags = tags_to_write(item);
  if (format == home::RenditionFormat::opus) {
    const auto gain = home::replay_gain_of(item.details);
    add_r128_gain(tags, "r128_track_gain", gain.track_gain_db);
    add_r128_gain(tags, "r128_album_gain", gain.album_gain_db);
  }
  std::vector<std::string> texts;
  for (const auto& [name, value] : tags) {
    texts.push_back(vorbis_name(written_names_of(name)) + '=' + value);
  }
  std::ranges::stable_sort(texts, {}, [](const std::string& text) { return text.size(); });
  Bytes fields;
  std::uint64_t count = 0;
  for (const auto& text : texts) {
    if (fields.size() + text.size() <= fields_bytes_max) {
      media::ByteWriter(fields).little(text.size(), 4).text(text);
      ++count;
    }
  }
  Bytes comment;
  media::ByteWriter(comment).little(vendor.size(), 4).text(vendor).little(count, 4).bytes(fields);
  return comment;
}

}  // namespace hearth::transcode
