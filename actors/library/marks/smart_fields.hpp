#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace hearth::home {

/// Selects Hearth's or Navidrome's interpretation of smart playlist rules where the two differ.
/// docs/dev/formats/smart_playlists.md lists the differences.
enum class SmartDefaults : std::uint8_t { hearth, navidrome };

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
  audiobook,
  has_cover,
  missing,
  media_folder,
  random,
  duration,
  size,
  song_count,
  added,
  modified,
  loved,
  loved_at,
  played_at,
  play_count,
  rating,
  rated_at,
};

/// The type of a rule's field. A flag is the number 0 or 1, and a date is Unix milliseconds.
enum class SmartType : std::uint8_t { text, number, date };

/// What a field describes: the song, its album or its first artist.
enum class SmartSubject : std::uint8_t { song, album, artist };

/// What a smart playlist field is computed from: one song, totals or dates of `files`, or the
/// user's ratings and plays (`marks`). Albums and artists have only `files` and `marks` fields.
enum class SmartBasis : std::uint8_t { song, files, marks };

struct SmartField {
  SmartSource source = SmartSource::tag;
  SmartType type = SmartType::text;
  std::string_view tag = {};  ///< For `SmartSource::tag`, the tag to read, named as in `text_tags`.
  SmartBasis basis = SmartBasis::song;
  SmartSubject subject = SmartSubject::song;
  friend bool operator==(const SmartField&, const SmartField&) = default;
};

/// Looks up a field of smart playlist rules by its lower-case `name`. Returns nullopt if unknown.
[[nodiscard]] std::optional<SmartField> smart_field_named(std::string_view name,
                                                          SmartDefaults defaults);

inline constexpr double smart_day_ms = 86'400'000;

/// SmartDate is a date such as "2020", "2020-09" or "2020-09-13" in UTC.
struct SmartDate {
  /// Ordered as Navidrome compares dates, which is as strings: "2020" < "2020-01" < "2020-01-01".
  enum class Precision : std::uint8_t { year, month, day, time };

  double start_ms = 0;
  Precision precision = Precision::day;

  /// Ignores a time of day after the date.
  [[nodiscard]] static std::optional<SmartDate> parse(std::string_view text);
  /// A sort key: the start in Unix ms plus 0 to 3 for the precision, so that "2020" < "2020-01".
  [[nodiscard]] double rank() const { return start_ms + static_cast<int>(precision); }
};

/// Splits a multi-valued field such as "Rock; Pop", so that rules can match each value. Empty for a
/// field such as the title. For artist fields, `names` is the "artists" or "albumartists" tag.
[[nodiscard]] std::vector<std::string_view> smart_values_in(const SmartField& field,
                                                            std::string_view text,
                                                            std::string_view names);

}  // namespace hearth::home
