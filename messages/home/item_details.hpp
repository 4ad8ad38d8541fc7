#pragma once

#include "messages/base/ids.hpp"
#include "messages/home/film_facts.hpp"
#include "messages/home/film_streams.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::limits {

inline constexpr std::size_t title_bytes_max = 1024;  ///< Title, artist, album.

}  // namespace hearth::limits

namespace hearth::home {

inline constexpr std::size_t subtitles_max = 64;
inline constexpr std::size_t tags_max = 96;
inline constexpr std::size_t chapters_max = 1000;
inline constexpr std::size_t discs_max = 256;
inline constexpr std::size_t namesakes_max = 32;
inline constexpr std::size_t playlist_items_max = 10'000;
inline constexpr std::size_t playlist_comment_bytes_max = 4096;
inline constexpr std::size_t playlist_rules_bytes_max = 16'384;

/// What a container holds. Files have the value `folder`. Numbers are stored: append only.
enum class Collection : std::uint8_t {
  folder = 0,
  view = 1,           ///< One of the fixed lists in views.hpp.
  artist = 2,         ///< The artist's albums.
  album = 3,          ///< Tracks in disc and track order.
  genre = 4,          ///< The albums that have a track of the genre.
  month = 5,          ///< The photos and films of one month. The title is YYYY-MM.
  playlist_file = 6,  ///< An M3U, PLS or NSP file.
  playlist = 7,       ///< A playlist of the caller, or one that the family is shown.
  series = 8,         ///< Its seasons. Older versions read it, and a season, as a folder.
  season = 9,         ///< Episodes in their order.
};

/// A subtitle track of a film. Embedded tracks come first, then files beside the film.
struct Subtitle {
  std::string language = {};  ///< As the file states it, such as "en" or "deu".
  std::string title = {};
  bool is_external = false;
  std::uint32_t stream = 0;  ///< FFmpeg's stream index, for an embedded track.
  bool is_forced = false;    ///< It has only the lines that are foreign to the sound's language.
  bool is_default = false;
  bool is_for_deaf = false;    ///< It also describes sounds (SDH).
  bool is_in_picture = false;  ///< It is closed captions, and `stream` is that of the picture.
  /// Above zero: it is in the Nth VobSub beside the film, and `stream` is its id there.
  std::uint8_t file = 0;
  friend bool operator==(const Subtitle&, const Subtitle&) = default;
};

/// Text tags by name, such as "composer". No name or value is empty. The names are in
/// actors/library/names/text_tags.hpp, and others are passed on unchanged.
using TextTags = std::map<std::string, std::string, std::less<>>;

/// A chapter of an audio file or a video. It ends where the next one starts.
struct Chapter {
  std::uint64_t start_ms = 0;
  std::string title = {};
  friend bool operator==(const Chapter&, const Chapter&) = default;
};

/// What is known of the time zone in which a photo or a clip was taken. Numbers are stored.
enum class ClockKind : std::uint8_t {
  unknown = 0,  ///< It has no time, or an older version has read it.
  local = 1,    ///< The file has only the time on the camera's clock, which is stored as UTC.
  utc = 2,      ///< The file has the true moment, but no zone.
  zoned = 3,    ///< It has both.
};

struct AlbumDisc {
  std::uint32_t number = 0;
  std::string title = {};
  friend bool operator==(const AlbumDisc&, const AlbumDisc&) = default;
};

/// The tags and stream properties that `Item` has no field for. Several values of one tag are
/// joined by "; ". Zero or empty means unknown.
struct ItemDetails {
  std::string album_artist = {};
  std::string genre = {};
  TextTags tags = {};  ///< At most `tags_max`.
  std::uint32_t disc = 0;
  std::uint32_t year = 0;
  bool is_compilation = false;
  /// Added to `Item::taken_at_s`, it gives the local time of the camera.
  std::int32_t utc_offset_min = 0;
  /// FFmpeg's muxer name, such as "matroska", "mp4" or "flac".
  std::string container = {};
  std::string audio_codec = {};  ///< FFmpeg's codec name, such as "aac" or "pcm_s16le".
  std::string video_codec = {};
  std::uint32_t video_level = 0;   ///< As FFmpeg gives it: 41 is H.264 level 4.1.
  std::uint32_t bitrate_kbps = 0;  ///< Of the whole file.
  std::uint32_t sample_rate_hz = 0;
  std::uint32_t channels = 0;
  std::uint32_t bit_depth = 0;                   ///< Of the samples, or of a film's pixels.
  std::vector<Subtitle> subtitles = {};          ///< Those that are text.
  std::vector<Subtitle> picture_subtitles = {};  ///< PGS, VobSub and DVB tracks.
  /// Of a film. `audio_codec`, `sample_rate_hz` and `channels` describe the default one.
  std::vector<SoundTrack> sounds = {};
  PictureTraits picture = {};
  FilmFacts film = {};
  std::vector<Chapter> chapters = {};  ///< At most `chapters_max`, in order.
  bool is_audiobook = false;           ///< Of a track or an album.
  bool has_lyrics = false;             ///< In its tags, or in a file beside it.
  std::uint8_t rating = 0;             ///< The stars in its tags.
  ClockKind clock = ClockKind::unknown;

  /// Empty if the item has no such text tag.
  [[nodiscard]] std::string tag(std::string_view name) const {
    const auto found = tags.find(name);
    return found == tags.end() ? "" : found->second;
  }
  friend bool operator==(const ItemDetails&, const ItemDetails&) = default;
};

inline constexpr std::uint8_t rating_max = 5;
inline constexpr std::size_t language_bytes_max = 35;
inline constexpr std::size_t chosen_tracks_max = 100;

/// The tracks that a person has chosen for one film or series, by the keys of
/// nodes/home/media/track_choice.hpp. Zero: none was chosen.
struct ChosenTracks {
  ItemId work = {};
  std::uint32_t sound = 0;
  std::uint32_t subtitles = 0;
  friend bool operator==(const ChosenTracks&, const ChosenTracks&) = default;
};

/// The languages in which a person watches films, named as tracks name theirs.
struct Languages {
  std::string sound = {};      ///< Empty: the film's default track.
  std::string subtitles = {};  ///< Empty: forced lines only.
  /// These outrank the languages. The latest comes first, and a video is told only its own.
  std::vector<ChosenTracks> chosen = {};
  friend bool operator==(const Languages&, const Languages&) = default;
};

/// What one account has recorded about one item.
struct PersonalMarks {
  std::int64_t favourite_at_ms = 0;  ///< Unix time. Zero: it is no favourite.
  std::uint32_t play_count = 0;
  std::int64_t played_at_ms = 0;  ///< When a play or a position was last recorded.
  std::uint64_t position_ms = 0;  ///< Where to resume.
  /// Stars, or zero for none. Callers are shown the rating in the file's tags unless `is_rated`.
  std::uint8_t rating = 0;
  bool is_rated = false;
  bool is_hidden = false;  ///< Of a series: "Next up" leaves it out.
  friend bool operator==(const PersonalMarks&, const PersonalMarks&) = default;
};

/// What a caller is told about a playlist or the queue, beyond its entries.
struct PlaylistFacts {
  std::string comment = {};
  std::string rules = {};  ///< Of a smart playlist, as the JSON that smart_rules.hpp reads.
  /// The person whose foreign playlist it is, or nothing for the home's owner. Of the queue: the
  /// app that saved it.
  std::string author = {};
  bool is_shared = false;   ///< The family is shown it.
  bool is_foreign = false;  ///< It is somebody else's, so the caller cannot change it.
  std::uint32_t missing_count = 0;
  std::int64_t changed_at_ms = 0;  ///< Of its last edit. Zero in the answer to a link.
  std::uint64_t digest = 0;        ///< Of the entries that the caller sees.
  std::string problem = {};  ///< Why its rules do not work as they are written, and the remedy.
  friend bool operator==(const PlaylistFacts&, const PlaylistFacts&) = default;
};

/// What a home works out about an item for one caller and one answer. It is never stored.
struct ItemContext {
  bool is_unavailable = false;  ///< Its drive is missing.
  std::string file_name = {};   ///< As UTF-8, with the extension.
  ItemId album = {};
  ItemId artist = {};  ///< Of a track or an album.
  /// The file whose thumbnail stands for this item, which may be the item itself. Zero: none.
  ItemId picture = {};
  std::uint32_t child_count = 0;  ///< Of a container.
  std::uint32_t queue_index = 0;  ///< Of the queue: which of its children is playing.
  PersonalMarks marks = {};
  bool is_missing = false;   ///< Its file is gone, and only personal data remembers it.
  Languages languages = {};  ///< The caller's, of a video and of the view `films`.
  FilmContext film = {};
  /// One of several media folders of the home, or a folder that was shared with the caller.
  bool is_media_folder = false;
  /// Of a track: the title and the artist of the album that lists it, whatever its tags say.
  std::string album_title = {};
  std::string album_artist = {};
  std::vector<AlbumDisc> discs = {};  ///< Of an album with several discs or a titled one.
  std::uint32_t roles = 0;            ///< Of an artist: a bit for each `ArtistRole`.
  /// Of a track or an album: those of its artists whose id does not follow from the name alone.
  std::vector<ItemId> namesakes = {};
  PlaylistFacts playlist = {};
  std::uint16_t picture_stamp = 0;  ///< It changes when `picture` looks different. Zero: unknown.
  /// Of a film that the home converts too slowly: that speed, in percent of the speed of playing.
  /// Only the home's own process knows it, so it is not on the wire.
  std::uint8_t slow_percent = 0;
  friend bool operator==(const ItemContext&, const ItemContext&) = default;
};

}  // namespace hearth::home
