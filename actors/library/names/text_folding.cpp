#include "actors/library/names/text_folding.hpp"

#include "messages/base/check.hpp"
#include "messages/base/names.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <unicode/unistr.h>
#include <unicode/unorm2.h>
#include <unicode/utf16.h>
#include <unicode/utf8.h>

namespace hearth::home {

namespace {

char fold_ascii(char c) {
  return c < ' ' ? ' ' : ascii_lower(c);
}

bool is_printable_ascii(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

/// Spells letters like "æ" that Unicode cannot decompose, and apostrophes, in ASCII. Others: "".
std::string_view ascii_spelling(UChar32 point) {
  switch (point) {
    case u'æ': return "ae";
    case u'œ': return "oe";
    case u'ø': return "o";
    case u'ł': return "l";
    case u'ı': return "i";
    case u'đ':
    case u'ð': return "d";
    case u'þ': return "th";
    case u'ħ': return "h";
    case u'ŧ': return "t";
    case u'´':
    case u'ʻ':
    case u'ʼ':
    case u'‘':
    case u'’': return "'";
    default: return {};
  }
}

/// Whether `point` is an accent, or an optional vowel point of Hebrew or Arabic. The marks of kana,
/// Thai and Indic scripts have other combining classes, and distinguish words.
bool is_optional_mark(UChar32 point) {
  const auto combining = u_getCombiningClass(point);
  return combining >= 200 || (combining >= 10 && combining <= 36);
}

void append_decomposed(UChar32 point, std::string& to) {
  if (point < 0x80) {
    to += fold_ascii(static_cast<char>(point));
  } else if (const auto spelling = ascii_spelling(point); !spelling.empty()) {
    to += spelling;
  } else if (u_ispunct(point) != 0) {
    to += '-';
  } else if (!is_optional_mark(point)) {
    const bool is_katakana = point >= u'ァ' && point <= u'ヶ';
    const icu::UnicodeString letter(is_katakana ? point - (u'ァ' - u'ぁ') : point);
    letter.toUTF8String(to);
  }
}

void append_folded(UChar32 point, std::string& to) {
  auto status = U_ZERO_ERROR;
  const auto* folding = unorm2_getNFKCCasefoldInstance(&status);
  std::array<UChar, 32> units{};  // Unicode's longest decomposition has 18 code units.
  const auto length = unorm2_getDecomposition(folding, point, units.data(), units.size(), &status);
  HEARTH_CHECK(U_SUCCESS(status) != 0);
  if (length < 0 || !ascii_spelling(point).empty()) {
    append_decomposed(point, to);
    return;
  }
  for (std::size_t at = 0; at < static_cast<std::size_t>(length);) {
    U16_NEXT_UNSAFE(units, at, point);
    append_decomposed(point, to);
  }
}

/// Code points below this (Latin, Greek, Cyrillic) are folded by table, ten times as fast as ICU.
constexpr UChar32 tabled_points = 0x530;

const std::array<std::string, tabled_points>& folded_points() {
  static const auto table = [] {
    std::array<std::string, tabled_points> folded;
    for (UChar32 point = 0; point < tabled_points; ++point) {
      append_folded(point, folded.at(static_cast<std::size_t>(point)));
    }
    return folded;
  }();
  return table;
}

/// Appends the first code point of `text` to `to`, normalised for search (without case, accents and
/// so on). Returns how many bytes of `text` it read.
std::size_t fold_first(std::string_view text, std::string& to) {
  const auto* bytes = reinterpret_cast<const std::uint8_t*>(text.data());
  std::size_t length = 0;
  UChar32 point = 0;
  U8_NEXT(bytes, length, text.size(), point);
  if (point < 0) {
    to += text.substr(0, length);
  } else if (point < tabled_points) {
    to += folded_points()[static_cast<std::size_t>(point)];
  } else {
    append_folded(point, to);
  }
  return length;
}

/// The plain punctuation that `point` looks like, or else `point` itself.
icu::UnicodeString plain_punctuation(UChar32 point) {
  if (point == '`' || point == u'′' || point == u'‚' || point == u'‛' ||
      ascii_spelling(point) == "'") {
    return {u'\''};
  }
  if ((point >= u'“' && point <= u'‟') || point == u'″') {
    return {u'"'};
  }
  if (point == u'〜' || point == u'～') {  // Unicode counts the first as a dash.
    return {u'~'};
  }
  if (u_hasBinaryProperty(point, UCHAR_DASH) != 0) {
    return {u'-'};
  }
  auto status = U_ZERO_ERROR;
  icu::UnicodeString plain;  // Such as "..." for "…", and "!" for its full-width form.
  if (u_ispunct(point) == 0 ||
      icu::Normalizer2::getNFKCInstance(status)->getDecomposition(point, plain) == 0) {
    plain.setTo(point);
  }
  return plain;
}

bool has_only_plain_bytes(std::string_view text) {
  return std::ranges::all_of(
      text, [](char c) { return static_cast<std::uint8_t>(c) < 0x80 && c != '`'; });
}

}  // namespace

std::string fold_letters(std::string_view text) {
  std::string folded;
  folded.reserve(text.size());
  while (!text.empty()) {
    const auto* end = std::find_if(text.data(), text.data() + text.size(),
                                   [](char c) { return static_cast<std::uint8_t>(c) >= 0x80; });
    const auto run = static_cast<std::size_t>(end - text.data());
    folded.resize(folded.size() + run);
    std::transform(text.data(), end, folded.data() + folded.size() - run,
                   [](char c) { return fold_ascii(c); });
    text.remove_prefix(run);
    text.remove_prefix(text.empty() ? 0 : fold_first(text, folded));
  }
  return folded;
}

std::string first_letters(std::string_view text, std::size_t bytes_max) {
  std::string letters;
  std::string folded;
  while (!text.empty() && letters.size() < bytes_max) {
    folded.clear();
    if (static_cast<std::uint8_t>(text.front()) < 0x80) {
      folded += fold_ascii(text.front());
      text.remove_prefix(1);
    } else {
      text.remove_prefix(fold_first(text, folded));
    }
    for (const char c : folded) {
      if (static_cast<std::uint8_t>(c) >= 0x80 || (c >= '0' && c <= '9') ||
          (c >= 'a' && c <= 'z')) {
        letters += c;
      }
    }
  }
  letters.resize(std::min(letters.size(), bytes_max));
  return letters;
}

std::string caseless(std::string_view text) {
  const bool is_plain = is_printable_ascii(text) && !text.starts_with(' ') &&
                        !text.ends_with(' ') && text.find("  ") == std::string_view::npos;
  return is_plain ? ascii_lower(text) : name_key(text);
}

std::string tag_key(std::string_view text) {
  auto key = caseless(text);
  if (has_only_plain_bytes(key) || !is_utf8(key)) {
    return key;
  }
  const auto wide = icu::UnicodeString::fromUTF8(key);
  icu::UnicodeString plain;
  for (std::int32_t at = 0; at < wide.length(); at = wide.moveIndex32(at, 1)) {
    plain += plain_punctuation(wide.char32At(at));
  }
  key.clear();
  return plain.toUTF8String(key);
}

bool has_lookalike_punctuation(std::string_view text) {
  return !has_only_plain_bytes(text) && tag_key(text) != caseless(text);
}

std::string_view name_stem(std::string_view name) {
  return name.substr(0, name.rfind('.'));
}

std::pair<std::string_view, std::string_view> split_path(std::string_view path) {
  const auto slash = path.rfind('/');
  return {path.substr(0, slash == std::string_view::npos ? 0 : slash), path.substr(slash + 1)};
}

}  // namespace hearth::home
