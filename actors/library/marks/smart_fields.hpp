#pragma once
// The fields that the rules of a smart playlist can read.

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace hearth::home {

/// Whose defaults rules follow where the two differ. docs/dev/formats/smart_playlists.md has the
/// differences.
enum class SmartDefaults : std::uint8_t { hearth, navidrome };

/// Where the value of a field comes from.
enum class SmartSource : std::uint8_t {
  tag,
  title,
  artist,
  album,
  album_artist,
  genre,
  path,
  extension,
  codec,
  explicit_status,
  lyrics,
  year,
  track,
  disc,
  bitrate,
  bit_depth,
  sample_rate,
  channels,
  compilation,
  has_cover,
  missing,
  media_folder,
  random,
  // An album and an artist have the rest too.
  duration,
  size,
  song_count,
  added,
  modified,
  // The rest depends on a person's marks.
  loved,
  loved_at,
  played_at,
  play_count,
  rating,
  rated_at,
};

/// A flag is the number 0 or 1, and a date is Unix time in milliseconds.
enum class SmartType : std::uint8_t { text, number, date };

/// What a field describes: the song, its album or its first artist.
enum class SmartSubject : std::uint8_t { song, album, artist };

struct SmartField {
  SmartSource source = SmartSource::tag;
  SmartType type = SmartType::text;
  std::string_view tag = {};  ///< A name in `text_tags`.
  SmartSubject subject = SmartSubject::song;
  friend bool operator==(const SmartField&, const SmartField&) = default;
};

/// `name` is in lower case.
[[nodiscard]] std::optional<SmartField> smart_field_named(std::string_view name,
                                                          SmartDefaults defaults);

inline constexpr double smart_day_ms = 86'400'000;

/// The start of a date such as "2020", "2020-09" or "2020-09-13" in UTC. A time is ignored. A
/// millisecond is added for the month and one for the day, so that dates compare as their texts do.
[[nodiscard]] std::optional<double> smart_date_ms(std::string_view text);

/// The single values of a text field. `names` is what `SmartSong::names` gives.
[[nodiscard]] std::vector<std::string_view> smart_values_in(const SmartField& field,
                                                            std::string_view text,
                                                            std::string_view names);

}  // namespace hearth::home
