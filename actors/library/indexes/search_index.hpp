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

/// A 256-bit Bloom filter of a text's adjacent byte pairs, to rule out a substring without a scan.
using PairFilter = std::array<std::uint64_t, 4>;

/// SearchText joins an item's searchable fields into one normalised text. A query word cannot span
/// two fields, unless it is all punctuation, which is stored apart from the letters.
class SearchText {
 public:
  void add(std::string_view field);
  /// Adds the field by which results are ranked.
  void add_title(std::string_view title);
  /// The extension matches only as a whole, so that "3" does not find every MP3 file.
  void add_file_name(std::string_view name);
  /// The year matches only as a whole word. Zero adds nothing.
  void add_year(std::uint32_t year);

  [[nodiscard]] std::string joined() const { return letters_ + punctuation_; }
  [[nodiscard]] std::string_view title() const {
    return std::string_view(letters_).substr(title_at_, title_bytes_);
  }
  [[nodiscard]] std::size_t title_at() const { return title_at_; }

 private:
  /// Normalises and adds `field`. Returns its offset and its length in bytes within `letters_`.
  std::pair<std::size_t, std::size_t> place(std::string_view field);

  std::size_t title_at_ = 0;
  std::size_t title_bytes_ = 0;
  std::string letters_;
  std::string punctuation_;  ///< The fields' punctuation, so that a name like "!!!" can be found.
};

/// SearchQuery is a parsed search. A text matches if it contains some variant of every query word:
/// for example, "jay-z" also matches "jayz" and "jay z", and "2" matches "II".
class SearchQuery {
 public:
  /// Errors: `value_invalid` for a query that is too long, is not UTF-8 or has no word.
  [[nodiscard]] static Result<SearchQuery> parse(std::string_view query);

  /// A cache key, equal for queries that differ only in case, accents, spacing or word order. The
  /// neighbours of "and" do count, because "rock and roll" also matches "Rock'n'Roll".
  [[nodiscard]] const std::string& canonical() const { return canonical_; }
  [[nodiscard]] bool matches(const SearchText& text) const;
  [[nodiscard]] const SearchRank& rank() const { return rank_; }

 private:
  friend class SearchIndex;

  struct Spelling {
    PairFilter filter;
    std::string text;
  };

  /// Each query word's variants. The longest word comes first, as it is likely the rarest.
  std::vector<std::vector<Spelling>> words_;
  std::string canonical_;
  SearchRank rank_{{}};
};

/// SearchIndex finds the items (slots) that match a query. Names that many items share, such as
/// artists, are stored once, and a Bloom filter rules out most texts without reading them. The app
/// sends one query to many lists, so the results of the last query are cached.
class SearchIndex {
 public:
  /// Indexes `slot`. `names` are shared texts, such as its artist, made by `SearchText::joined`.
  void put(Slot slot, const SearchText& text, std::span<const std::string_view> names);
  void put(Slot slot, const SearchText& text, std::string_view name = {}) {
    put(slot, text, std::span(&name, 1));
  }
  void erase(Slot slot);
  /// `flags` has one byte per slot. Zeroes it for each slot that does not match `query`.
  void narrow(const SearchQuery& query, std::vector<std::uint8_t>& flags) const;
  /// Zeroes the byte in `flags` of each item whose title and tags (such as artist) do not resemble
  /// `query`. A query word may be a prefix, or have one typo if it has four or more letters.
  void narrow_to_similar(const SearchQuery& query, std::vector<std::uint8_t>& flags) const;
  [[nodiscard]] std::uint8_t rank(const SearchQuery& query, Slot slot) const;
  /// The items whose normalised title equals the whole query, in ascending order of index.
  [[nodiscard]] std::vector<Slot> titled(const SearchQuery& query) const;
  [[nodiscard]] std::size_t slot_count() const { return records_.size(); }

 private:
  friend struct ImageMembers;

  struct Record {
    PairFilter filter = {};
    /// Holds `name_count` ids of shared names, then the item's search text as a C string.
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
    std::optional<std::vector<Slot>> titled = {};
    std::vector<std::optional<std::uint8_t>> ranks = {};
    /// Caches, by text id, whether an artist, album or other tag resembles a query word.
    std::vector<std::optional<bool>> name_is_similar = {};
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
