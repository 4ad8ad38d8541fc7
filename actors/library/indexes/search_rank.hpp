#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// The parts of a `SearchText` that decide how good a match is.
struct RankedTexts {
  std::string_view title;
  std::string_view names;  ///< Its artist, album and other tags.
};

/// Whether `word` fits a word of `text` in one of the forgiving ways.
[[nodiscard]] bool resembles(std::string_view word, std::string_view text);
/// Whether `word` is `text`, or its first words, with at most one typo. Both are folded.
[[nodiscard]] bool is_within_one_typo(std::string_view word, std::string_view text);

/// "ii" for "2" and the reverse, up to 39. Empty for any other folded word, and for a single
/// letter.
[[nodiscard]] std::string other_numeral(std::string_view word);

/// SearchRank judges how well the words of a query fit an item. Spaces in the item's texts may be
/// left out of a word, and a word of four letters or more may have one typo.
class SearchRank {
 public:
  /// The words are folded and have no punctuation.
  explicit SearchRank(std::vector<std::string> words);

  /// Higher is better. An exact title is the best. Then come whole words before their beginnings,
  /// and the title before the names.
  [[nodiscard]] std::uint8_t of(const RankedTexts& texts) const;
  /// Whether each word is a whole word of `title`, so that no name matters.
  [[nodiscard]] bool is_all_in(std::string_view title) const;
  /// Whether each word fits in one of the forgiving ways.
  [[nodiscard]] bool resembles(const RankedTexts& texts) const;
  /// The title that is exactly the query.
  [[nodiscard]] const std::string& phrase() const { return phrase_; }
  [[nodiscard]] const std::vector<std::string>& words() const { return words_; }

 private:
  std::vector<std::string> words_;
  std::vector<std::string> numerals_;  ///< The `other_numeral` of each word.
  std::string phrase_;
};

}  // namespace hearth::home
