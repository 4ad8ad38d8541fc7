#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

struct RankedTexts {
  std::string_view title;
  std::string_view names;  ///< The item's artist, album and other tags.
};

/// Whether `word` is a word of `text`, starts one, or has 4 or more letters and is one typo off.
[[nodiscard]] bool resembles(std::string_view word, std::string_view text);
/// Whether `word` equals `text` or its first words, with at most one typo. Normalise both first.
[[nodiscard]] bool is_within_one_typo(std::string_view word, std::string_view text);

/// Turns "2" into "ii" and back, up to 39. Returns "" for other words, and for "i", "v" and "x".
[[nodiscard]] std::string other_numeral(std::string_view word);

/// SearchRank judges how well the words of a query fit an item. Spaces in the item's texts may be
/// left out of a word, and a word of four letters or more may have one typo.
class SearchRank {
 public:
  /// `words` must be in lower case, without accents (see `fold_letters`) or punctuation.
  explicit SearchRank(std::vector<std::string> words);

  /// Scores an item, up to 255 for an exact title. For each query word, a whole word beats a
  /// prefix, and then the title beats the names. A query that covers the title earns a bonus.
  [[nodiscard]] std::uint8_t of(const RankedTexts& texts) const;
  /// Whether each query word is a whole word of `title`, so no match in a tag can raise the rank.
  [[nodiscard]] bool is_all_in(std::string_view title) const;
  /// Whether each word of the query is in `texts` as a word, as a prefix or with one typo.
  [[nodiscard]] bool resembles(const RankedTexts& texts) const;
  /// The query's words joined by spaces. A title that equals this is an exact match.
  [[nodiscard]] const std::string& phrase() const { return phrase_; }
  [[nodiscard]] const std::vector<std::string>& words() const { return words_; }

 private:
  std::vector<std::string> words_;
  std::vector<std::string> numerals_;  ///< Per word, its other numeral ("ii" for "2"), or "".
  std::string phrase_;
};

}  // namespace hearth::home
