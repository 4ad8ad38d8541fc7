#pragma once
// The rules of a smart playlist. They are JSON in the shape of Navidrome's .nsp files, which
// docs/playlists.md describes.

#include "messages/base/result.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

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
  year,
  track,
  disc,
  duration,
  size,
  bitrate,
  bit_depth,
  sample_rate,
  channels,
  compilation,
  has_cover,
  added,
  modified,
  random,
  // The rest depends on a person's marks.
  loved,
  loved_at,
  played_at,
  play_count,
  rating,
  album_rating,
};

/// A flag is the number 0 or 1, and a date is Unix time in milliseconds.
enum class SmartType : std::uint8_t { text, number, date };

struct SmartField {
  SmartSource source = SmartSource::tag;
  SmartType type = SmartType::text;
  std::string_view tag = {};  ///< A name in `text_tags`.
};

enum class SmartTest : std::uint8_t {
  all,          ///< `parts`
  any,          ///< `parts`
  equals,       ///< `text`
  contains,     ///< `text`
  starts_with,  ///< `text`
  ends_with,    ///< `text`
  between,      ///< `low` and `high`, which are included
  in_last,      ///< `low` milliseconds
  is_present,
  in_playlist,  ///< `text` is its id or name.
};

struct SmartRule {
  SmartTest test = SmartTest::all;
  bool is_negated = false;
  SmartField field = {};
  std::string text = {};  ///< Folded by `fold_letters`.
  double low = 0;
  double high = 0;
  std::vector<SmartRule> parts = {};
};

struct SmartOrder {
  SmartField field = {};
  bool is_descending = false;
};

struct SmartRules {
  SmartRule root = {};
  std::vector<SmartOrder> sort = {};
  std::uint32_t offset = 0;
  std::uint32_t limit = 0;  ///< Zero: none.
  std::uint32_t limit_percent = 0;
  std::uint32_t conditions = 0;
  bool is_personal = false;  ///< The result depends on somebody's marks or playlists.
  bool is_timed = false;     ///< It depends on the time.
  std::string name = {};     ///< This and the next are those that a file states.
  std::string comment = {};
};

/// Error: `value_invalid`, with the rule that is wrong.
[[nodiscard]] Result<SmartRules> parse_smart_rules(std::string_view json);

/// Turns an .nsp file, which may have comments, into JSON of printable ASCII without spaces.
/// Returns nothing unless its rules are valid.
[[nodiscard]] std::optional<std::string> compact_smart_rules(std::string_view file);

/// The start of a date such as "2020", "2020-09" or "2020-09-13" in UTC. A time is ignored.
[[nodiscard]] std::optional<double> smart_date_ms(std::string_view text);

inline constexpr double smart_day_ms = 86'400'000;

}  // namespace hearth::home
