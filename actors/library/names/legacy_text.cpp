// ICU decodes the bytes in each candidate code page, and a small model of each language estimates
// in bits how surprising the result is. The least surprising reading wins.
//
// Libraries damage Western tags, which are the most common and are labelled correctly. Of 1,086
// sets of 14 Western phrases from gettext catalogues, pooled like an album's tags, uchardet 0.0.7
// damaged 72, and these models none. In other code pages it read 99% correctly, against 96% here.

#include "actors/library/names/legacy_text.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <unicode/uchar.h>
#include <unicode/ucnv.h>
#include <unicode/unistr.h>
#include <vector>

namespace hearth {

namespace {

enum class Writing : std::uint8_t { latin, alphabet, double_byte, unicode };

struct LanguageModel {
  const char* encoding;
  Writing writing;
  double prior_bits;  ///< How much better than Windows-1252 it must fit.
  /// The lower-case letters outside ASCII by falling frequency, or the most frequent ideographs.
  std::u16string_view letters;
  /// The codes that a double-byte character set gives to its everyday characters.
  unsigned everyday_first = 0;
  unsigned everyday_last = 0;
  unsigned everyday_trail_min = 0;
};

constexpr std::u16string_view russian_letters =
    u"оеаинтсрвлкмдпуя"
    u"ыьгзбчйхжшюцщэфёъ";
constexpr std::u16string_view greek_letters =
    u"αοιετνρσηκπμυλςίό"
    u"άέγωδήχθύφώβξζψϊϋΐ";
constexpr std::u16string_view polish_letters = u"łęążóśćńź";
constexpr std::u16string_view czech_letters = u"íáěéřýžčšůúňťďó";
constexpr std::u16string_view simplified_hanzi =
    u"的一是不了在人有我他这个们中来上大为和国地到以说时要"
    u"就出会可也你对生能而子那得于着下自之年过发后作里用道"
    u"行所然家种事成方多经么去法学如都同现当没动面起看定天"
    u"分还进好小部其些主样理心她本前开但因只从想实日者意无"
    u"力长把机十民第公此已工使情明性知全三又关点正外将两高"
    u"间由问很最重物手文新名爱歌曲月花风雨夜梦海山水春秋红"
    u"白光星云乐音美王李张刘陈周林华京";
constexpr std::u16string_view traditional_hanzi =
    u"的一是不了在人有我他這個們中來上大為和國地到以說時要"
    u"就出會可也你對生能而子那得於著下自之年過發後作裡用道"
    u"行所然家種事成方多經麼去法學如都同現當沒動面起看定天"
    u"分還進好小部其些主樣理心她本前開但因只從想實日者意無"
    u"力長把機十民第公此已工使情明性知全三又關點正外將兩高"
    u"間由問很最重物手文新名愛歌曲月花風雨夜夢海山水春秋紅"
    u"白光星雲樂音美王李張劉陳周林華台";
constexpr std::u16string_view frequent_hangul =
    u"이다는의에을를하가고지한로기서은사도리자어대나인시아"
    u"수그일정적으해들있게라부보전상제만스주과것니구여장요"
    u"성우내소면국동없마화원문무신경오비미거와연중세위용트"
    u"계모공간개음치생학실선방유러조할습합안바날너네말랑노"
    u"래김박영진민밤별꽃눈물봄행복녀년운름람늘";
constexpr std::u16string_view frequent_kanji =
    u"日一人大年本中出時行見月分後前生間上東京今金入学高子"
    u"外下来気小山話女北名川水男西語木花雨夜空海風雪春夏秋"
    u"冬愛恋歌曲夢心君僕私星光世界音楽田美";

constexpr std::u16string_view common_symbols =
    u"\u00A0‘’“”„«»–—…¡¿°²³½ºª©®™´·•€£№،؟"
    u"\u3000、。，！？：（）「」・～";
constexpr std::u16string_view word_joiners = u"\u00A0‘’´–—…·";
constexpr std::u16string_view word_openers = u"“„«»¡¿©";
constexpr std::u16string_view letter_like_symbols = u"ºªµˆˇƒ";

constexpr std::array language_models{
    LanguageModel{"windows-1252", Writing::latin, 0, u"éèàêçôîâùûïëœ"},
    LanguageModel{"windows-1252", Writing::latin, 0, u"äüößåé"},
    LanguageModel{"windows-1252", Writing::latin, 0, u"óíáéñúü"},
    LanguageModel{"windows-1252", Writing::latin, 0, u"ãçéáíóêõúâàô"},
    LanguageModel{"windows-1252", Writing::latin, 0, u"èàòùìéóíçïú"},
    LanguageModel{"windows-1252", Writing::latin, 0, u"øåæéäö"},
    LanguageModel{"windows-1252", Writing::latin, 0, u"ëçéï"},
    LanguageModel{"windows-1252", Writing::latin, 0, u"ðáíóýþæöúé"},
    LanguageModel{"windows-1252", Writing::latin, 0, u"äõüöšž"},
    LanguageModel{"windows-1250", Writing::latin, 5, polish_letters},
    LanguageModel{"windows-1250", Writing::latin, 5, czech_letters},
    LanguageModel{"windows-1250", Writing::latin, 6, u"áíčýžéšúťľňôóďäĺŕ"},
    LanguageModel{"windows-1250", Writing::latin, 5, u"éáöőóíüúű"},
    LanguageModel{"windows-1250", Writing::latin, 5, u"šžčćđ"},
    LanguageModel{"windows-1250", Writing::latin, 5, u"ăşţîâ"},
    LanguageModel{"ISO-8859-2", Writing::latin, 8, polish_letters},
    LanguageModel{"ISO-8859-2", Writing::latin, 8, czech_letters},
    LanguageModel{"windows-1254", Writing::latin, 3.5, u"ıüşçğöiâ"},
    LanguageModel{"windows-1257", Writing::latin, 9, u"ėšųžąįūčę"},
    LanguageModel{"windows-1257", Writing::latin, 9, u"āīēšūņļžķģč"},
    LanguageModel{"windows-1251", Writing::alphabet, 3, russian_letters},
    LanguageModel{"windows-1251", Writing::alphabet, 5,
                  u"оаніивертсклудмпяз"
                  u"ьбгчхйцжюшїєщфыўэґ"},
    LanguageModel{"windows-1251", Writing::alphabet, 6,
                  u"аоиентрсвдклпмујзъ"
                  u"гбячцшжщњхфћљйђюџќѓ"},
    LanguageModel{"KOI8-R", Writing::alphabet, 8, russian_letters},
    LanguageModel{"cp866", Writing::alphabet, 8, russian_letters},
    LanguageModel{"windows-1253", Writing::alphabet, 6, greek_letters},
    LanguageModel{"ISO-8859-7", Writing::alphabet, 8, greek_letters},
    LanguageModel{"windows-1255", Writing::alphabet, 7,
                  u"יוהלרתמאבשנעד"
                  u"םקחפכסןגטצזךףץ"},
    LanguageModel{"windows-1256", Writing::alphabet, 7,
                  u"اليمونرتبةعدهفسكقأحج"
                  u"شطصىخإزضذثغئءظآؤکپگچژ"},
    LanguageModel{"windows-874", Writing::alphabet, 9,
                  u"านรอก่เง้มัยวีลดทิตส"
                  u"หบะคปแไจพขใ์ืชูุ็ำโึ"
                  u"ถผซศธณษญภฟฉฝฐฮๆ"},
    LanguageModel{"GBK", Writing::double_byte, 4, simplified_hanzi, 0xB0A1, 0xD7F9, 0xA1},
    LanguageModel{"Big5", Writing::double_byte, 5, traditional_hanzi, 0xA440, 0xC67E, 0x40},
    LanguageModel{"Shift_JIS", Writing::double_byte, 4, frequent_kanji, 0x889F, 0x9872, 0x40},
    LanguageModel{"EUC-JP", Writing::double_byte, 9, frequent_kanji, 0xB0A1, 0xCFD3, 0xA1},
    LanguageModel{"windows-949", Writing::double_byte, 5, frequent_hangul, 0xB0A1, 0xC8FE, 0xA1},
    // UTF-8 that is damaged, or was cut inside a character.
    LanguageModel{"UTF-8", Writing::unicode, 6, u""},
};

constexpr auto no_rank = std::u16string_view::npos;

struct DecodedCharacter {
  UChar32 code = ' ';
  unsigned encoded = 0;  ///< Its bytes, big-endian.
  bool is_letter = false;

  [[nodiscard]] bool is_ascii() const { return code < 0x80; }
  [[nodiscard]] std::size_t rank_in(const LanguageModel& model) const {
    return model.letters.find(static_cast<char16_t>(u_tolower(code)));
  }
  [[nodiscard]] bool is_in(std::u16string_view set) const {
    return set.find(static_cast<char16_t>(code)) != std::u16string_view::npos;
  }
};

/// The result starts with two spaces, so that every character has two predecessors.
std::vector<DecodedCharacter> decode_characters(std::string_view bytes, const char* encoding) {
  UErrorCode status = U_ZERO_ERROR;
  const icu::LocalUConverterPointer converter(ucnv_open(encoding, &status));
  std::vector<DecodedCharacter> text(2);
  const char* at = bytes.data();
  const char* const end = at + bytes.size();
  while (at < end && U_SUCCESS(status)) {
    const char* from = at;
    auto& next = text.emplace_back();
    next.code = ucnv_getNextUChar(converter.getAlias(), &at, end, &status);
    for (; from < at; ++from) {
      next.encoded = next.encoded << 8U | static_cast<std::uint8_t>(*from);
    }
    if (next.is_ascii() && next.encoded >= 0x80) {
      next.code = 0xFFFD;  // Some converters substitute U+001A.
    }
    next.is_letter = (U_GET_GC_MASK(next.code) & (U_GC_L_MASK | U_GC_M_MASK)) != 0 &&
                     !next.is_in(letter_like_symbols);
  }
  return text;
}

double ideograph_bits(const LanguageModel& model, const DecodedCharacter& c) {
  const bool is_kana = c.code >= 0x3041 && c.code <= 0x30FC;
  if (is_kana ? model.letters == frequent_kanji : c.is_in(model.letters)) {
    return 8;
  }
  if (c.encoded <= 0xFF) {
    return 9;  // Half-width katakana.
  }
  const bool is_everyday = c.encoded >= model.everyday_first && c.encoded <= model.everyday_last &&
                           (c.encoded & 0xFFU) >= model.everyday_trail_min;
  return is_everyday ? 12.5 : 20;
}

/// How surprising a character is by itself.
double character_bits(const LanguageModel& model, const DecodedCharacter& c) {
  if (c.is_ascii()) {
    return 4;
  }
  if (c.code == 0xFFFD ||
      (U_GET_GC_MASK(c.code) & (U_GC_CC_MASK | U_GC_CO_MASK | U_GC_CN_MASK)) != 0) {
    return 30;
  }
  if (model.writing == Writing::unicode) {
    return 6;
  }
  if (!c.is_letter) {
    return c.is_in(common_symbols) ? 7 : 10;
  }
  if (model.writing == Writing::double_byte) {
    return ideograph_bits(model, c);
  }
  const auto rank = c.rank_in(model);
  if (rank == no_rank) {
    // Western tags often mix names from several languages.
    return model.prior_bits == 0 ? 8 : 14;
  }
  return 3.2 + static_cast<double>(rank) * (model.writing == Writing::latin ? 0.25 : 0.15);
}

/// How surprising `c` is after `a` and `b`.
double context_bits(const LanguageModel& model, const DecodedCharacter& a,
                    const DecodedCharacter& b, const DecodedCharacter& c) {
  const auto writing = model.writing;
  if ((b.is_ascii() && c.is_ascii()) || writing == Writing::unicode) {
    return 0;
  }
  if (!b.is_letter) {
    const bool is_symbol = !b.is_ascii() && b.encoded <= 0xFF && !b.is_in(word_joiners);
    const bool splits_word = is_symbol && c.is_letter && (a.is_letter || !b.is_in(word_openers));
    if (is_symbol && !c.is_letter && !c.is_ascii() && a.is_letter) {
      return 4;
    }
    return splits_word || c.is_in(u"ьъыЬЪЫςךםןףץةى") ? 8 : 0;
  }
  if (!c.is_letter) {
    const bool stands_alone = writing == Writing::alphabet && !a.is_letter;
    return stands_alone || b.is_in(u"σכמנ") ? 4 : 0;
  }
  double bits = b.is_in(u"ςךםןףץة") ? 10 : 0;  // These letters only end words.
  // Western words rarely have these pairs, but Central European words read as Western do.
  const bool is_misread = (b.is_in(u"èÈ") && c.is_in(u"aeiou")) ||
                          (b.is_in(u"èêìù") && c.code == 'k') ||
                          (b.is_in(u"ao") && c.is_in(u"æø")) ||  // As in "noć".
                          (b.code == 'a' && c.is_in(u"è"));
  bits += is_misread ? 5.5 : 0;
  if (u_isupper(c.code)) {
    bits += u_islower(b.code) ? 9 : (u_isupper(a.code) ? 0.3 : 3);
  } else if (u_isupper(a.code) && u_isupper(b.code)) {
    bits += 6;
  }
  if (b.is_ascii() != c.is_ascii()) {
    return bits + (writing == Writing::latin ? 0 : 7);
  }
  if (writing == Writing::latin) {
    // Accented letters seldom follow each other, least of all those of different languages.
    const bool are_native = b.rank_in(model) != no_rank && c.rank_in(model) != no_rank;
    bits += are_native ? 1 : 6;
    const bool has_few_letters = model.letters.size() <= 10;  // Then a run is no accident.
    const bool is_native_run = are_native && has_few_letters && a.rank_in(model) != no_rank;
    bits += a.is_letter && !a.is_ascii() && !is_native_run ? 7 : 0;
  }
  return bits;
}

/// Whether a word is usual in Western text although it follows no language: a unit, a repeated
/// symbol, or accented letters of one case in alphabetical order.
bool is_western_notation(std::string_view word) {
  constexpr std::string_view units[] = {"\260C", "\260F", "N\260", "n\260", "N\272", "n\272"};
  const auto first = static_cast<std::uint8_t>(word.front());
  if (first < 0xC0) {
    return word.find_first_not_of(word.front()) == std::string_view::npos ||
           std::ranges::count(units, word) > 0;
  }
  const auto breaks_order = [](char a, char b) {
    return a >= b || static_cast<std::uint8_t>(a) / 32 != static_cast<std::uint8_t>(b) / 32;
  };
  return word.size() >= 5 && std::ranges::adjacent_find(word, breaks_order) == word.end();
}

/// The distinct words that are not plain ASCII, each followed by a space. No supported encoding
/// uses a byte below '@' inside a character.
std::string non_ascii_words(std::string_view bytes) {
  constexpr std::size_t sample_bytes = 2048;
  const auto separates = [](char c) { return static_cast<std::uint8_t>(c) < '@'; };
  const auto is_high = [](char c) { return static_cast<std::uint8_t>(c) >= 0x80; };
  std::string sample = " ";
  while (!bytes.empty() && sample.size() < sample_bytes) {
    const std::string_view word(bytes.begin(), std::ranges::find_if(bytes, separates));
    if (std::ranges::any_of(word, is_high) && !is_western_notation(word)) {
      const auto spaced = std::string(1, ' ').append(word.substr(0, sample_bytes)) + ' ';
      if (sample.find(spaced) == std::string::npos) {
        sample.append(spaced, 1);
      }
    }
    bytes.remove_prefix(std::min(bytes.size(), word.size() + 1));
  }
  return sample;
}

}  // namespace

const char* guess_encoding(std::string_view bytes) {
  if (is_utf8(bytes)) {
    return "UTF-8";
  }
  const auto sample = non_ascii_words(bytes);
  const char* best = language_models.front().encoding;
  auto best_bits = std::numeric_limits<double>::max();
  std::string_view decoded_as;
  std::vector<DecodedCharacter> text;
  for (const auto& model : language_models) {
    if (decoded_as != model.encoding) {
      decoded_as = model.encoding;
      text = decode_characters(sample, model.encoding);
    }
    auto bits = model.prior_bits;
    // Titles start with a capital. Hebrew read as Cyrillic or Greek has none.
    if (model.writing == Writing::alphabet && text.size() > 3 && u_islower(text[3].code)) {
      bits += 2.5;
    }
    for (std::size_t i = 2; i < text.size() && bits < best_bits; ++i) {
      bits +=
          character_bits(model, text[i]) + context_bits(model, text[i - 2], text[i - 1], text[i]);
    }
    if (text.size() > 2 && bits < best_bits) {
      best = model.encoding;
      best_bits = bits;
    }
  }
  return best;
}

std::string convert_to_utf8(std::string_view bytes, const char* encoding) {
  std::string text;
  icu::UnicodeString(bytes.data(), static_cast<std::int32_t>(bytes.size()), encoding)
      .toUTF8String(text);
  return text;
}

std::string decode_name_list(std::string_view content) {
  const auto text = decode_unicode(content);
  return is_utf8(text) ? text : convert_to_utf8(text, guess_encoding(text));
}

std::string display_name(std::string_view name) {
  if (std::ranges::all_of(name, [](char c) { return c >= ' ' && c <= '~'; })) {
    return std::string(name);
  }
  icu::UnicodeString wide(name.data(), static_cast<std::int32_t>(name.size()),
                          guess_encoding(name));
  for (std::int32_t i = 0; i < wide.length(); ++i) {
    if (u_isISOControl(wide[i])) {
      wide.setCharAt(i, u' ');
    }
  }
  std::string text;
  wide.toUTF8String(text);
  return nfc(text).value_or(text);
}

}  // namespace hearth
