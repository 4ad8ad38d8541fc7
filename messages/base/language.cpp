#include "messages/base/language.hpp"

#include "messages/base/text.hpp"

#include <algorithm>
#include <array>

namespace hearth {

namespace {

// clang-format off
constexpr auto known_languages = std::to_array<Language>({
    {"af", "afr", "Afrikaans"}, {"am", "amh", "Amharic"}, {"ar", "ara", "Arabic"},
    {"az", "aze", "Azerbaijani"}, {"be", "bel", "Belarusian"}, {"bg", "bul", "Bulgarian"},
    {"bn", "ben", "Bengali"}, {"bo", "tib", "Tibetan", "bod"}, {"bs", "bos", "Bosnian"},
    {"ca", "cat", "Catalan"}, {"cs", "cze", "Czech", "ces"}, {"cy", "wel", "Welsh", "cym"},
    {"da", "dan", "Danish", "dansk"}, {"de", "ger", "German", "deu deutsch"},
    {"el", "gre", "Greek", "ell"}, {"en", "eng", "English"}, {"eo", "epo", "Esperanto"},
    {"es", "spa", "Spanish", "español espanol castellano"}, {"et", "est", "Estonian"},
    {"eu", "baq", "Basque", "eus"}, {"fa", "per", "Persian", "fas farsi"},
    {"fi", "fin", "Finnish", "suomi"}, {"fo", "fao", "Faroese"},
    {"fr", "fre", "French", "fra français francais"}, {"ga", "gle", "Irish"},
    {"gl", "glg", "Galician"}, {"gu", "guj", "Gujarati"}, {"he", "heb", "Hebrew", "iw"},
    {"hi", "hin", "Hindi"}, {"hr", "hrv", "Croatian", "scr"}, {"hu", "hun", "Hungarian", "magyar"},
    {"hy", "arm", "Armenian", "hye"}, {"id", "ind", "Indonesian"},
    {"is", "ice", "Icelandic", "isl"}, {"it", "ita", "Italian", "italiano"},
    {"ja", "jpn", "Japanese", "jp jap"}, {"ka", "geo", "Georgian", "kat"}, {"kk", "kaz", "Kazakh"},
    {"km", "khm", "Khmer"}, {"kn", "kan", "Kannada"}, {"ko", "kor", "Korean"},
    {"ku", "kur", "Kurdish"}, {"la", "lat", "Latin"}, {"lb", "ltz", "Luxembourgish"},
    {"lo", "lao", "Lao"}, {"lt", "lit", "Lithuanian"}, {"lv", "lav", "Latvian"},
    {"mi", "mao", "Maori", "mri"}, {"mk", "mac", "Macedonian", "mkd"}, {"ml", "mal", "Malayalam"},
    {"mn", "mon", "Mongolian"}, {"mr", "mar", "Marathi"}, {"ms", "may", "Malay", "msa"},
    {"mt", "mlt", "Maltese"}, {"my", "bur", "Burmese", "mya"}, {"ne", "nep", "Nepali"},
    {"nl", "dut", "Dutch", "nld nederlands"}, {"no", "nor", "Norwegian", "nb nob nn nno norsk"},
    {"pa", "pan", "Punjabi"}, {"pl", "pol", "Polish", "polski"},
    {"pt", "por", "Portuguese", "pob português portugues"}, {"ro", "rum", "Romanian", "ron"},
    {"ru", "rus", "Russian"}, {"si", "sin", "Sinhala"}, {"sk", "slo", "Slovak", "slk"},
    {"sl", "slv", "Slovenian"}, {"sq", "alb", "Albanian", "sqi"}, {"sr", "srp", "Serbian", "scc"},
    {"sv", "swe", "Swedish", "svenska"}, {"sw", "swa", "Swahili"}, {"ta", "tam", "Tamil"},
    {"te", "tel", "Telugu"}, {"th", "tha", "Thai"}, {"tl", "tgl", "Tagalog", "fil filipino"},
    {"tr", "tur", "Turkish"}, {"uk", "ukr", "Ukrainian"}, {"ur", "urd", "Urdu"},
    {"uz", "uzb", "Uzbek"}, {"vi", "vie", "Vietnamese"}, {"yi", "yid", "Yiddish"},
    {"zh", "chi", "Chinese", "zho cmn chs cht mandarin"}, {"zu", "zul", "Zulu"}});
// clang-format on

std::string_view without_region(std::string_view text) {
  return text.substr(0, text.find_first_of("-_"));
}

bool is_subtag(std::string_view lower, std::size_t letters_max) {
  return lower.size() >= 2 && lower.size() <= letters_max && std::ranges::all_of(lower, [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
         });
}

}  // namespace

std::span<const Language> all_languages() {
  return known_languages;
}

const Language* find_language(std::string_view text) {
  const auto word = ascii_lower(without_region(text));
  const auto has_name = [&word](const Language& language) {
    if (word == language.code || word == language.bibliographic ||
        (word.size() == language.name.size() && word == ascii_lower(language.name))) {
      return true;
    }
    return !word.empty() && language.aliases.find(word) != std::string_view::npos &&
           (' ' + std::string(language.aliases) + ' ').find(' ' + word + ' ') != std::string::npos;
  };
  const auto* found = std::ranges::find_if(known_languages, has_name);
  return found == known_languages.end() ? nullptr : found;
}

std::string language_tag(std::string_view text) {
  const auto* known = find_language(text);
  const auto first = without_region(text);
  auto tag = known != nullptr ? std::string(known->code) : ascii_lower(first);
  if (!is_subtag(tag, 3) || tag == "und") {
    return {};
  }
  auto region = ascii_lower(without_region(text.substr(std::min(text.size(), first.size() + 1))));
  if (!is_subtag(region, 4)) {
    return tag;
  }
  // A country is written in capitals, and a script such as "Hans" begins with one.
  for (std::size_t i = 0; i < (region.size() == 2 ? 2U : 1U); ++i) {
    region[i] = region[i] >= 'a' ? static_cast<char>(region[i] - 'a' + 'A') : region[i];
  }
  return tag + '-' + region;
}

bool is_same_language(std::string_view one, std::string_view other) {
  const auto tag = language_tag(without_region(one));
  return !tag.empty() && tag == language_tag(without_region(other));
}

}  // namespace hearth
