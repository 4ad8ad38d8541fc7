#pragma once

#include "actors/library/search_rank.hpp"
#include "actors/library/slot_index.hpp"
#include "actors/library/text_pool.hpp"
#include "messages/base/result.hpp"

#include <array>
#include <cstdint>
#include <deque>
#include <memory>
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
  [[nodiscard]] bool matches(const PairFilter& filter, const char* text, const char* shared) const;
  [[nodiscard]] const SearchRank& rank() const { return rank_; }

 private:
  struct Spelling {
    PairFilter filter;
    std::string text;
  };

  std::vector<std::vector<Spelling>> words_;
  std::string canonical_;
  SearchRank rank_{{}};
};

/// SearchIndex keeps the `SearchText` of each slot. A search is a linear scan in which the filter
/// rules out most texts without reading them.
class SearchIndex {
 public:
  /// `shared` is a further joined text that many slots have, such as the tags of an album.
  void put(Slot slot, const SearchText& text, std::string_view shared = {});
  void erase(Slot slot);
  /// Clears the flag of each slot that does not match.
  void narrow(const SearchQuery& query, std::vector<std::uint8_t>& flags) const;
  /// Likewise for each slot that the words do not resemble.
  void narrow(const SearchRank& words, std::vector<std::uint8_t>& flags) const;
  [[nodiscard]] RankedTexts texts(Slot slot) const { return texts(records_[slot]); }
  [[nodiscard]] std::size_t title_bytes(Slot slot) const { return records_[slot].title_bytes; }
  [[nodiscard]] std::size_t slot_count() const { return records_.size(); }

 private:
  struct Record {
    PairFilter filter = {};
    std::unique_ptr<char[]> text;  ///< Terminated by NUL, which folding removes from texts.
    TextId shared = {};
    std::uint16_t title_at = 0;
    std::uint16_t title_bytes = 0;
  };

  [[nodiscard]] RankedTexts texts(const Record& record) const;

  std::deque<Record> records_;
  TextPool shared_;
};

}  // namespace hearth::home
