#pragma once
// Files name a language in many ways: "de", "deu", "ger", "de-AT", "German" or "Deutsch".

#include <span>
#include <string>
#include <string_view>

namespace hearth {

struct Language {
  std::string_view code;           ///< ISO 639-1, such as "de".
  std::string_view bibliographic;  ///< ISO 639-2/B, such as "ger", which MPEG-TS carries.
  std::string_view name;           ///< In English.
  std::string_view aliases = {};   ///< Other codes and names in lower case, separated by spaces.
};

[[nodiscard]] std::span<const Language> all_languages();

/// The language that `text` names in any case, with or without a region. Null if it is unknown.
[[nodiscard]] const Language* find_language(std::string_view text);

/// `text` as a BCP 47 tag, such as "de" for "ger" and "pt-BR" for "por_br". An unknown code stays
/// as it is. The result is empty for "und" and for text that is no code.
[[nodiscard]] std::string language_tag(std::string_view text);

/// Whether both name the same language, in whichever region. An empty text names none.
[[nodiscard]] bool is_same_language(std::string_view one, std::string_view other);

}  // namespace hearth
