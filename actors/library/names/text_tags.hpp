#pragma once
// The text tags that a home reads into `ItemDetails::tags`, named as MusicBrainz Picard names them.
// A new row is all that a further tag needs: libraries are probed again, and the tag appears in the
// API, in search and in the app.

#include "messages/home/item_details.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string_view>

namespace hearth::home {

enum class TagLevel : std::uint8_t {
  track,   ///< The tag's value usually differs from track to track.
  shared,  ///< Neighbouring tracks often have the same value, which is then stored once.
  album,   ///< The tag describes the album. Tracks with equal values share one copy.
};

struct TextTag {
  std::string_view name;  ///< The tag's name in the API.
  /// What ID3, Vorbis, APE, MP4, ASF and FFmpeg call it, separated by spaces. Each is in lower
  /// case, and without the spaces and the characters "_-./" that it may have in a file.
  std::string_view keys;
  TagLevel level = TagLevel::shared;
  bool is_searched = true;
};

inline constexpr TextTag text_tags[] = {
    {"albumartists", "albumartists", TagLevel::album, false},
    {"albumartistsort", "albumartistsort tso2 soaa wmalbumartistsortorder sortalbumartist",
     TagLevel::album},
    {"albumsort", "albumsort tsoa xsoa soal wmalbumsortorder sortalbum", TagLevel::album},
    {"albumversion", "albumversion musicbrainzalbumcomment", TagLevel::album},
    {"arranger", "arranger"},
    {"artists", "artists wmartists"},
    {"artistsort", "artistsort tsop xsop soar wmartistsortorder sortartist"},
    {"barcode", "barcode wmbarcode upc", TagLevel::album},
    {"bpm", "bpm tbpm tmpo wmbeatsperminute", TagLevel::track, false},
    {"camera", "camera"},
    {"caption", "caption", TagLevel::track},
    {"catalognumber", "catalognumber wmcatalogno", TagLevel::album},
    {"comment", "comment ©cmt"},
    {"composer", "composer tcom ©wrt wmcomposer imus"},
    {"composersort", "composersort tsoc soco wmcomposersortorder sortcomposer"},
    {"conductor", "conductor tpe3 wmconductor"},
    {"date", "date year tdrc ©day wmyear datereleased daterecorded", TagLevel::album, false},
    {"discsubtitle", "discsubtitle setsubtitle tsst wmsetsubtitle"},
    {"djmixer", "djmixer djmix wmdjmixer"},
    {"engineer", "engineer wmengineer"},
    {"explicit", "rtng itunesadvisory", TagLevel::shared, false},
    {"grouping", "grouping contentgroup grp1 ©grp wmcontentgroupdescription"},
    {"isrc", "isrc tsrc wmisrc", TagLevel::track},
    {"key", "key initialkey tkey wminitialkey", TagLevel::track, false},
    {"label", "label publisher organization tpub wmpublisher", TagLevel::album},
    {"lyricist", "lyricist text wmwriter"},
    {"media", "media tmed wmmedia", TagLevel::album},
    {"mixer", "mixer mix wmmixer"},
    {"mood", "mood tmoo wmmood"},
    {"movement", "movementname mvnm ©mvn", TagLevel::track},
    {"movementnumber", "movementnumber movement mvin ©mvi", TagLevel::track, false},
    {"movementtotal", "movementtotal movementcount ©mvc", TagLevel::shared, false},
    {"musicbrainz_albumartistid", "musicbrainzalbumartistid", TagLevel::album, false},
    {"musicbrainz_albumid", "musicbrainzalbumid", TagLevel::album, false},
    {"musicbrainz_artistid", "musicbrainzartistid", TagLevel::shared, false},
    {"musicbrainz_recording_id", "musicbrainztrackid", TagLevel::track, false},
    {"musicbrainz_releasegroupid", "musicbrainzreleasegroupid", TagLevel::album, false},
    {"musicbrainz_trackid", "musicbrainzreleasetrackid", TagLevel::track, false},
    {"musicbrainz_workid", "musicbrainzworkid", TagLevel::track, false},
    {"narrator", "narrator narratedby ©nrt"},
    {"originaldate", "originaldate tdor tory xdor wmoriginalreleasetime", TagLevel::album, false},
    {"performer", "performer"},
    {"producer", "producer wmproducer ipro"},
    {"releasecountry", "releasecountry musicbrainzalbumreleasecountry", TagLevel::album, false},
    {"releasedate", "releasedate tdrl", TagLevel::album, false},
    {"releasestatus", "releasestatus musicbrainzalbumstatus", TagLevel::album, false},
    {"releasetype", "releasetype musicbrainzalbumtype", TagLevel::album, false},
    {"remixer", "remixer mixartist tpe4 wmmodifiedby"},
    {"replaygain_album_gain", "replaygainalbumgain", TagLevel::album, false},
    {"replaygain_album_peak", "replaygainalbumpeak", TagLevel::album, false},
    {"replaygain_track_gain", "replaygaintrackgain", TagLevel::track, false},
    {"replaygain_track_peak", "replaygaintrackpeak", TagLevel::track, false},
    {"series", "series", TagLevel::album},
    {"seriespart", "seriespart", TagLevel::album, false},
    {"showmovement", "showmovement showworkmovement shwm", TagLevel::shared, false},
    {"subtitle", "subtitle tit3 wmsubtitle", TagLevel::track},
    {"titlesort", "titlesort tsot xsot sonm wmtitlesortorder sortname", TagLevel::track},
    {"totaldiscs", "totaldiscs disctotal", TagLevel::album, false},
    {"totaltracks", "totaltracks tracktotal", TagLevel::shared, false},
    {"work", "work ©wrk wmwork"},
    {"writer", "writer iwri"},
};
static_assert(std::size(text_tags) <= tags_max);
static_assert(std::ranges::is_sorted(text_tags, {}, &TextTag::name));

/// The tag that names the codec of a film's sound track which is left out, for want of a decoder.
inline constexpr std::string_view undecodable_sound_tag = "undecodable_sound";

[[nodiscard]] constexpr const TextTag* text_tag_named(std::string_view name) {
  const auto* found = std::ranges::lower_bound(text_tags, name, {}, &TextTag::name);
  return found != std::end(text_tags) && found->name == name ? found : nullptr;
}

}  // namespace hearth::home
