#pragma once

#include "messages/base/ids.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

inline constexpr std::size_t subtitles_max = 64;
inline constexpr std::size_t tags_max = 32;
inline constexpr std::size_t playlist_items_max = 10'000;

/// What a container holds. Files have the value `folder`. Numbers are stored: append only.
enum class Collection : std::uint8_t {
  folder = 0,
  view = 1,           ///< One of the fixed lists in views.hpp.
  artist = 2,         ///< The artist's albums.
  album = 3,          ///< Tracks in disc and track order.
  genre = 4,          ///< The albums that have a track of the genre.
  month = 5,          ///< The photos and films of one month. The title is YYYY-MM.
  playlist_file = 6,  ///< An M3U or PLS file.
  playlist = 7,       ///< A playlist of the caller's account.
};

/// A text subtitle track of a film. Embedded tracks come first, then files beside the film.
struct Subtitle {
  std::string language = {};  ///< As the file states it, such as "en" or "deu".
  std::string title = {};
  bool is_external = false;
  std::uint32_t stream = 0;  ///< FFmpeg's stream index, for an embedded track.
  friend bool operator==(const Subtitle&, const Subtitle&) = default;
};

/// Text tags by name, such as "composer". No name or value is empty. Only the prober knows which
/// names there are (nodes/home/scan/text_tags.hpp); everything else passes them on.
using TextTags = std::map<std::string, std::string, std::less<>>;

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
  std::uint32_t bit_depth = 0;  ///< Of the samples, or of a film's pixels.
  std::vector<Subtitle> subtitles = {};

  /// Empty if the item has no such text tag.
  [[nodiscard]] std::string tag(std::string_view name) const {
    const auto found = tags.find(name);
    return found == tags.end() ? "" : found->second;
  }
  friend bool operator==(const ItemDetails&, const ItemDetails&) = default;
};

/// What one account has recorded about one item.
struct PersonalMarks {
  std::int64_t favourite_at_ms = 0;  ///< Unix time. Zero: it is no favourite.
  std::uint32_t play_count = 0;
  std::int64_t played_at_ms = 0;  ///< When a play or a position was last recorded.
  std::uint64_t position_ms = 0;  ///< Where to resume.
  friend bool operator==(const PersonalMarks&, const PersonalMarks&) = default;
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
  bool is_missing = false;  ///< Its file is gone, and only personal data remembers it.
  friend bool operator==(const ItemContext&, const ItemContext&) = default;
};

}  // namespace hearth::home
