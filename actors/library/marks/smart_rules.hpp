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

/// Whether the byte continues a character.
[[nodiscard]] constexpr bool is_utf8_tail(char byte) {
  return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U;
}

enum class SmartTest : std::uint8_t {
  all,          ///< `parts`
  any,          ///< `parts`
  equals,       ///< `text`
  contains,     ///< `text`
  starts_with,  ///< `text`
  ends_with,    ///< `text`
  like,         ///< `text` has the wildcards of SQL.
  between,      ///< `low` and `high`, which are included
  in_last,      ///< `low` milliseconds
  is_present,
  in_playlist,
};

struct SmartRule {
  SmartTest test = SmartTest::all;
  bool is_negated = false;
  std::size_t index = 0;  ///< In `SmartRules::fields`, or for `in_playlist` in its `references`.
  std::string text = {};  ///< Folded by `fold_letters`.
  double low = 0;
  double high = 0;
  std::vector<SmartRule> parts = {};
};

struct SmartOrder {
  SmartField field = {};
  bool is_descending = false;
};

/// How a rule names another playlist.
struct SmartReference {
  std::string text = {};    ///< Its id, name or path.
  std::string quoted = {};  ///< The same for a message.
  bool is_path = false;
};

struct SmartRules {
  SmartRule root = {};
  SmartDefaults defaults = SmartDefaults::hearth;
  std::vector<SmartField> fields = {};  ///< Those of the conditions, each once.
  std::vector<SmartReference> references = {};
  std::vector<SmartOrder> sort = {};
  std::uint32_t offset = 0;
  std::uint32_t limit = 0;  ///< Zero: none.
  std::uint32_t limit_percent = 0;
  std::uint32_t conditions = 0;
  double media_folder_max = 0;  ///< The highest `library_id` that a condition asks for.
  bool is_personal = false;     ///< The result depends on somebody's marks.
  bool is_timed = false;        ///< It depends on the time.
  bool reads_groups = false;    ///< It depends on albums or artists.
  std::string comment = {};     ///< As a file states it.
  std::string warning = {};     ///< What is not followed as it is written, and the remedy.
};

/// The rules follow Navidrome's defaults if `defaults` or their own member "defaults" says so.
/// Error: `value_invalid`, with the rule that is wrong.
[[nodiscard]] Result<SmartRules> parse_smart_rules(std::string_view json,
                                                   SmartDefaults defaults = SmartDefaults::hearth);

struct SmartFile {
  std::string json;  ///< Printable ASCII without spaces. Its rules may be wrong.
  std::string name;
};

/// Reads an .nsp file, which may have comments.
/// Error: `value_invalid` unless it is a JSON object. The detail lacks a subject.
[[nodiscard]] Result<SmartFile> read_smart_file(std::string_view text);

}  // namespace hearth::home
