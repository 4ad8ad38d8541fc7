#include "actors/library/indexes/search_rank.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::size_t typo_letters_min = 4;

enum class WordFit : std::uint8_t { none, near, beginning, whole };

bool ends_word(char c) {
  return static_cast<std::uint8_t>(c) <= ' ';
}

bool continues_letter(char c) {
  return (static_cast<std::uint8_t>(c) & 0xC0U) == 0x80U;
}

std::string_view first_letter(std::string_view text) {
  std::size_t size = std::min<std::size_t>(text.size(), 1);
  while (size < text.size() && continues_letter(text[size])) {
    ++size;
  }
  return text.substr(0, size);
}

/// Removes the common prefix from `word` and `text`. Spaces in `text` are skipped.
void drop_common_letters(std::string_view& word, std::string_view& text) {
  for (auto letter = first_letter(word); !letter.empty(); letter = first_letter(word)) {
    const std::size_t space = text.starts_with(' ') ? 1 : 0;
    if (!text.substr(space).starts_with(letter)) {
      return;
    }
    text.remove_prefix(space + letter.size());
    word.remove_prefix(letter.size());
  }
}

bool is_whole(std::string_view word, std::string_view text) {
  drop_common_letters(word, text);
  return word.empty() && (text.empty() || ends_word(text.front()));
}

/// Whether `word` equals whole words at the start of `text`, but for one wrong, missing, extra or
/// swapped letter. The caller has cut off their common prefix, so that typo must come first. Digits
/// are never typos: "Part 1" is not "Part 2".
bool is_one_typo_apart(std::string_view word, std::string_view text) {
  const auto is_digit = [](std::string_view letter) {
    return !letter.empty() && letter.front() >= '0' && letter.front() <= '9';
  };
  const auto typed = first_letter(word);
  const auto rest = word.substr(typed.size());
  if (is_digit(typed)) {
    return false;
  }
  if (is_whole(rest, text)) {
    return true;
  }
  text.remove_prefix(text.starts_with(' ') ? 1 : 0);
  const auto meant = first_letter(text);
  if (meant.empty() || ends_word(meant.front()) || is_digit(meant)) {
    return false;
  }
  const auto after = text.substr(meant.size());
  return is_whole(rest, after) || is_whole(word, after) ||
         (rest.starts_with(meant) && after.starts_with(typed) &&
          is_whole(rest.substr(meant.size()), after.substr(typed.size())));
}

WordFit fit_at(std::string_view word, std::string_view text, bool forgives) {
  drop_common_letters(word, text);
  if (word.empty()) {
    return text.empty() || ends_word(text.front()) ? WordFit::whole : WordFit::beginning;
  }
  return forgives && is_one_typo_apart(word, text) ? WordFit::near : WordFit::none;
}

bool may_have_typo(std::string_view word) {
  return word.size() - static_cast<std::size_t>(std::ranges::count_if(word, continues_letter)) >=
         typo_letters_min;
}

/// A quick filter: even with one typo, two of the first three letters of `word` are among the first
/// four of `text`. A word that begins with multi-byte letters always passes.
bool may_begin(std::string_view word, std::string_view text) {
  if (word.size() < 3 || continues_letter(word[1]) || continues_letter(word[2]) ||
      (word.size() > 3 && continues_letter(word[3]))) {
    return true;
  }
  unsigned found = 0;
  for (std::size_t at = 0, letters = 0; at < text.size() && letters < 4; ++at) {
    const char c = text[at];
    found |= (c == word[0] ? 1U : 0U) | (c == word[1] ? 2U : 0U) | (c == word[2] ? 4U : 0U);
    letters += c == ' ' || continues_letter(c) ? 0 : 1;
  }
  return (found & (found - 1)) != 0;
}

/// A quick filter: even with one typo, `text` lacks at most one of the letters of `word`.
bool has_letters_of(std::string_view word, std::string_view text) {
  const auto bit_of = [](char c) { return std::uint64_t{1} << (static_cast<unsigned>(c) & 63U); };
  std::uint64_t lacking = 0;
  for (std::size_t at = 0; at < word.size(); ++at) {
    lacking |= at + 1 < word.size() && continues_letter(word[at + 1]) ? 0 : bit_of(word[at]);
  }
  for (const char c : text) {
    lacking &= ~bit_of(c);
  }
  return (lacking & (lacking - 1)) == 0;
}

WordFit fit_in(std::string_view word, std::string_view text) {
  if (!has_letters_of(word, text)) {
    return WordFit::none;
  }
  const bool forgives = may_have_typo(word);
  auto best = WordFit::none;
  for (std::size_t at = 0; at < text.size() && best != WordFit::whole; ++at) {
    if ((at == 0 || ends_word(text[at - 1])) && may_begin(word, text.substr(at))) {
      best = std::max(best, fit_at(word, text.substr(at), forgives));
    }
  }
  return best;
}

/// Scores the match of one query word, from 0 (none) to 9 (a whole word of the title).
unsigned worth_of(std::string_view word, const RankedTexts& texts) {
  const auto in_title = fit_in(word, texts.title);
  if (in_title == WordFit::whole) {
    return 9;
  }
  const auto in_names = fit_in(word, texts.names);
  if (in_names == WordFit::whole) {
    return 7;
  }
  if (std::max(in_title, in_names) == WordFit::beginning) {
    return in_title == WordFit::beginning ? 6 : 5;
  }
  if (texts.title.find(word) != std::string_view::npos) {
    return 4;
  }
  if (std::max(in_title, in_names) == WordFit::near) {
    return in_title == WordFit::near ? 3 : 2;
  }
  return 0;
}

/// Whether `word` is a word of `title` but not its first: the "I" of "I Robot" is no sequel number.
bool has_later_word(std::string_view title, const std::string& word) {
  return (std::string(title) + ' ').find(' ' + word + ' ') != std::string::npos;
}

std::string_view without_the(std::string_view title) {
  return title.substr(title.starts_with("the ") ? 4 : 0);
}

}  // namespace

std::string other_numeral(std::string_view word) {
  constexpr std::array units{"", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"};
  for (std::size_t number = 1; number < 40; ++number) {
    auto roman = std::string(number / 10, 'x') + units.at(number % 10);
    if (word == std::to_string(number)) {
      return roman;
    }
    if (word == roman && word.size() > 1) {
      return std::to_string(number);
    }
  }
  return {};
}

SearchRank::SearchRank(std::vector<std::string> words) : words_(std::move(words)) {
  std::erase(words_, "");
  for (const auto& word : words_) {
    phrase_.append(phrase_.empty() ? "" : " ").append(word);
    numerals_.push_back(other_numeral(word));
  }
}

std::uint8_t SearchRank::of(const RankedTexts& texts) const {
  if (words_.empty() || texts.title == phrase_) {
    return 255;
  }
  std::size_t worth = 0;
  std::size_t in_title = 0;
  for (std::size_t at = 0; at < words_.size(); ++at) {
    const auto& word = words_[at];
    const auto& numeral = numerals_[at];
    const auto own = worth_of(word, texts);
    if (own < 9 && !numeral.empty() && has_later_word(texts.title, numeral)) {
      worth += 8;
      in_title += numeral.size();
      continue;
    }
    worth += own;
    // Counts the title's bytes that whole words (score 9) and mistyped words (score 3) cover. A
    // mistyped word counts one byte more, as it may lack a letter.
    in_title += own == 9 || own == 3 ? word.size() + (own == 3 ? 1 : 0) : 0;
  }
  const auto title = without_the(texts.title);
  const auto letters = title.size() - static_cast<std::size_t>(std::ranges::count(title, ' '));
  const bool is_all_of_title = letters != 0 && in_title >= letters;
  return static_cast<std::uint8_t>(worth * 20 / words_.size() + (is_all_of_title ? 60 : 0));
}

bool SearchRank::is_all_in(std::string_view title) const {
  return std::ranges::all_of(
      words_, [title](const std::string& word) { return fit_in(word, title) == WordFit::whole; });
}

bool is_within_one_typo(std::string_view word, std::string_view text) {
  drop_common_letters(word, text);
  return is_one_typo_apart(word, text);
}

bool resembles(std::string_view word, std::string_view text) {
  return fit_in(word, text) != WordFit::none;
}

bool SearchRank::resembles(const RankedTexts& texts) const {
  return !words_.empty() && std::ranges::all_of(words_, [&texts](const std::string& word) {
    return home::resembles(word, texts.title) || home::resembles(word, texts.names);
  });
}

}  // namespace hearth::home
