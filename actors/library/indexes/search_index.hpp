#pragma once

#include "actors/library/entries/slot_index.hpp"
#include "actors/library/entries/text_pool.hpp"
#include "actors/library/indexes/search_rank.hpp"
#include "messages/base/result.hpp"

#include <array>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::home {

/// A Bloom filter of the byte pairs in a text.
using PairFilter = std::array<std::uint64_t, 4>;

/// SearchText collects what one item is found by. No word matches across two fields.
class SearchText {
 public:
  void add(std::string_view field);
  /// As `add`. Results are ranked by this field.
  void add_title(std::string_view title);
  /// The extension matches only as a whole, so that "3" does not find every MP3 file.
  void add_file_name(std::string_view name);
  /// It matches only as a whole. Zero adds nothing.
  void add_year(std::uint32_t year);

  [[nodiscard]] std::string joined() const { return letters_ + punctuation_; }
  [[nodiscard]] std::string_view title() const {
    return std::string_view(letters_).substr(title_at_, title_bytes_);
  }
  [[nodiscard]] std::size_t title_at() const { return title_at_; }

 private:
  /// Where the field's letters are, and how many bytes they have.
  std::pair<std::size_t, std::size_t> place(std::string_view field);

  std::size_t title_at_ = 0;
  std::size_t title_bytes_ = 0;
  std::string letters_;
  std::string punctuation_;  ///< For names such as "!!!".
};

/// SearchQuery matches a text that contains each of its words in one of the word's spellings.
class SearchQuery {
 public:
  /// Errors: `value_invalid` for a query that is too long, is not UTF-8 or has no word.
  [[nodiscard]] static Result<SearchQuery> parse(std::string_view query);

  /// The same for queries that differ only in folding, spacing and the order of words.
  [[nodiscard]] const std::string& canonical() const { return canonical_; }
  [[nodiscard]] bool matches(const SearchText& text) const;
  [[nodiscard]] const SearchRank& rank() const { return rank_; }

 private:
  friend class SearchIndex;

  struct Spelling {
    PairFilter filter;
    std::string text;
  };

  std::vector<std::vector<Spelling>> words_;  ///< The longest, and so the rarest, comes first.
  std::string canonical_;
  SearchRank rank_{{}};
};

/// SearchIndex keeps the `SearchText` of each slot, and the names that many slots share, such as
/// artists and albums. A search judges each name once, and a filter rules out most texts without
/// reading them. The app puts one query to many lists, so the last one's results are kept.
class SearchIndex {
 public:
  /// Each name is a joined `SearchText`.
  void put(Slot slot, const SearchText& text, std::span<const std::string_view> names);
  void put(Slot slot, const SearchText& text, std::string_view name = {}) {
    put(slot, text, std::span(&name, 1));
  }
  void erase(Slot slot);
  /// Clears the flag of each slot that does not match.
  void narrow(const SearchQuery& query, std::vector<std::uint8_t>& flags) const;
  /// Likewise for each slot that the query does not resemble.
  void narrow_to_similar(const SearchQuery& query, std::vector<std::uint8_t>& flags) const;
  /// See `SearchRank::of`.
  [[nodiscard]] std::uint8_t rank(const SearchQuery& query, Slot slot) const;
  /// The slots whose title is the query, ascending.
  [[nodiscard]] std::vector<Slot> titled(const SearchQuery& query) const;
  [[nodiscard]] std::size_t slot_count() const { return records_.size(); }

 private:
  friend struct ImageMembers;

  struct Record {
    PairFilter filter = {};
    /// The names, and then the text. That ends with NUL, which folding removes from texts.
    std::unique_ptr<TextId[]> words;
    std::uint16_t name_count = 0;
    std::uint16_t title_at = 0;
    std::uint16_t title_bytes = 0;

    [[nodiscard]] std::span<const TextId> names() const { return {words.get(), name_count}; }
    [[nodiscard]] const char* text() const {
      return reinterpret_cast<const char*>(words.get() + name_count);
    }
    [[nodiscard]] std::string_view title() const { return {text() + title_at, title_bytes}; }
  };
  struct Results {
    std::string canonical;
    std::string phrase;
    std::optional<std::vector<Slot>> matches = {};
    std::optional<std::vector<Slot>> similar = {};
    std::optional<std::vector<Slot>> titled = {};           ///< Ascending.
    std::vector<std::optional<std::uint8_t>> ranks = {};    ///< By slot.
    std::vector<std::optional<bool>> name_is_similar = {};  ///< To any of the words.
  };

  [[nodiscard]] Results& results_of(const SearchQuery& query) const;
  [[nodiscard]] std::vector<Slot> slots() const;
  template <class Word>
  void keep_those_with(const Word& word, std::vector<Slot>& slots) const;

  std::deque<Record> records_;
  TextPool names_;
  std::vector<PairFilter> name_filters_;
  mutable std::optional<Results> last_;
};

}  // namespace hearth::home
