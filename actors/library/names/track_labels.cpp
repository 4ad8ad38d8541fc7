#include "actors/library/names/track_labels.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "messages/base/language.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <sstream>
#include <string>

namespace hearth::home {

namespace {

bool is_other_word(std::string_view lower) {
  return lower == "sub" || lower == "the" || lower == "dts" || lower == "aac" || lower == "dub";
}

/// Keeps what looks like a code ("en", "pt-BR"), and turns "English" into "en". Others give "".
std::string language_of_word(const std::string& word) {
  const auto lower = ascii_lower(word);
  const auto letters =
      std::min(lower.size(), lower.find_first_not_of("abcdefghijklmnopqrstuvwxyz"));
  const bool is_code =
      (letters == 2 || letters == 3) && (letters == lower.size() || lower[letters] == '-');
  if (is_code) {
    return is_other_word(lower) ? std::string() : word;
  }
  const auto* named = find_language(word);
  return named == nullptr ? std::string() : std::string(named->code);
}

}  // namespace

Subtitle track_labelled(std::string_view label) {
  Subtitle subtitle{.is_external = true};
  std::string title;
  auto text = display_name(label);
  // A name in a legacy code page grows in UTF-8, so it is cut to the limit at a whole character.
  while (text.size() > limits::name_bytes_max || !is_utf8(text)) {
    text.pop_back();
  }
  std::ranges::replace_if(
      text, [](char c) { return std::string_view("._()[]").find(c) != std::string::npos; }, ' ');
  std::istringstream words(text);
  for (std::string word; words >> word;) {
    word.erase(0, word.find_first_not_of('-'));
    const auto lower = ascii_lower(word);
    // These flags also go into the title, which the catalogue stores and the API shows.
    if (lower == "forced" || lower == "sdh") {
      title.append(word).append(" ");
    }
    if (lower == "forced" || lower == "foreign") {
      subtitle.is_forced = true;
    } else if (lower == "default") {
      subtitle.is_default = true;
    } else if (lower == "sdh" || lower == "cc" || (lower == "hi" && !subtitle.language.empty())) {
      subtitle.is_for_deaf = true;  // Unless it follows a language, "hi" means Hindi.
    } else if (const auto language = language_of_word(word);
               subtitle.language.empty() && !language.empty()) {
      subtitle.language = language;
    } else if (word.find_first_not_of("0123456789") != std::string::npos) {
      title.append(word).append(" ");
    }
  }
  subtitle.title = title.substr(0, title.find_last_not_of(' ') + 1);
  return subtitle;
}

}  // namespace hearth::home
