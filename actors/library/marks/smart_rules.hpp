#pragma once
// The rules of a smart playlist. They are JSON in the shape of Navidrome's .nsp files, which
// docs/formats.md describes.

#include "actors/library/marks/smart_fields.hpp"
#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

inline constexpr std::size_t smart_file_bytes_max = std::size_t{128} << 10U;

[[nodiscard]] constexpr bool is_utf8_tail(char byte) {
  return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U;
}

enum class SmartTest : std::uint8_t {
  all,          ///< All of `SmartRule::parts` match.
  any,          ///< At least one of `SmartRule::parts` matches.
  equals,       ///< The field equals `SmartRule::text`.
  contains,     ///< The field contains `SmartRule::text`.
  starts_with,  ///< The field starts with `SmartRule::text`.
  ends_with,    ///< The field ends with `SmartRule::text`.
  like,         ///< The field matches `SmartRule::text`, which is a pattern of SQL's LIKE.
  between,      ///< The field is between `SmartRule::low` and `high`, inclusive.
  in_last,      ///< The date is within the last `SmartRule::low` milliseconds.
  is_present,
  in_playlist,
};

struct SmartRule {
  SmartTest test = SmartTest::all;
  bool is_negated = false;
  std::size_t index = 0;  ///< Indexes `SmartRules::fields`, or `references` for `in_playlist`.
  std::string text = {};  ///< The operand, normalised by `fold_letters`.
  double low = 0;
  double high = 0;
  std::vector<SmartRule> parts = {};
};

struct SmartOrder {
  SmartField field = {};
  bool is_descending = false;
};

struct SmartReference {
  std::string text = {};    ///< The playlist's id, name or path.
  std::string quoted = {};  ///< `text` as quoted in error messages.
  bool is_path = false;
};

struct SmartRules {
  SmartRule root = {};
  SmartDefaults defaults = SmartDefaults::hearth;
  std::vector<SmartField> fields = {};  ///< The distinct fields that the conditions read.
  std::vector<SmartReference> references = {};
  std::vector<SmartOrder> sort = {};
  std::uint32_t offset = 0;
  std::uint32_t limit = 0;  ///< The maximum number of songs, or zero for no limit.
  std::uint32_t limit_percent = 0;
  std::uint32_t conditions = 0;
  double media_folder_max = 0;  ///< The highest media folder number asked for, to warn if unknown.
  bool is_personal = false;     ///< The result depends on a user's data, such as ratings.
  bool is_timed = false;        ///< Uses "random" or a relative date, so results expire hourly.
  bool reads_groups = false;    ///< The rules read fields of albums or artists.
  std::string comment = {};     ///< The playlist's description, from the rules' "comment" key.
  std::string warning = {};     ///< Tells the user which part is not applied as written.
};

/// Parses a smart playlist's rules, with Navidrome's semantics if `defaults` or the JSON member
/// "defaults" asks for them. Fails with `value_invalid`, whose text names the first mistake.
[[nodiscard]] Result<SmartRules> parse_smart_rules(std::string_view json,
                                                   SmartDefaults defaults = SmartDefaults::hearth);

/// Returns the rules `json`, in which each reference with the text `former` is `{key: text}`.
[[nodiscard]] std::string redirect_references(std::string_view json, const std::string& former,
                                              const std::string& key, const std::string& text);

struct SmartFile {
  std::string json;  ///< Minified JSON, with spaces and non-ASCII escaped. Not yet validated.
  std::string name;
};

/// Parses an .nsp file, which may have comments. Fails with `value_invalid` unless it is a JSON
/// object. The error's text has no subject, so that the caller can put the file's name before it.
[[nodiscard]] Result<SmartFile> read_smart_file(std::string_view text);

}  // namespace hearth::home
