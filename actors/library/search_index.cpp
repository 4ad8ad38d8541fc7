#include "actors/library/search_index.hpp"

#include "actors/library/catalogue_order.hpp"
#include "actors/library/text_folding.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/text.hpp"

#include <range/v3/range/conversion.hpp>
#include <range/v3/view/transform.hpp>

#include <algorithm>
#include <cstring>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

namespace hearth::home {

namespace {

/// Of a folded text. '&' counts as the word "and".
bool is_punctuation(char c) {
  return static_cast<std::uint8_t>(c) < 0x80 && (c < 'a' || c > 'z') && (c < '0' || c > '9') &&
         c != ' ' && c != '&';
}

void separate_punctuation(std::string_view folded, std::string& letters, std::string& punctuation) {
  for (std::size_t at = 0; at < folded.size();) {
    const auto begin = at;
    while (at < folded.size() && folded[at] != '&' && !is_punctuation(folded[at])) {
      ++at;
    }
    letters += folded.substr(begin, at - begin);
    if (at == folded.size()) {
      return;
    }
    if (folded[at] == '&') {
      letters += "and";
    } else {
      punctuation.append(at > begin ? " " : "").push_back(folded[at]);
    }
    ++at;
  }
}

std::string without_punctuation(std::string_view folded) {
  std::string letters;
  std::string punctuation;
  separate_punctuation(folded, letters, punctuation);
  return letters;
}

/// "jay-z" becomes "jay z".
std::string with_spaces(std::string_view word) {
  std::string spaced;
  for (const char c : word) {
    if (c != '&' && !is_punctuation(c)) {
      spaced += c;
      continue;
    }
    spaced += spaced.empty() || spaced.back() == ' ' ? "" : " ";
    spaced += c == '&' ? "and " : "";
  }
  spaced.erase(spaced.find_last_not_of(' ') + 1);
  return spaced;
}

/// Spells a word in capitals and control characters, which no folded text has, between two marks.
std::string as_whole_word(std::string_view word) {
  std::string spelled(1, '\x02');
  for (const char c : without_punctuation(word)) {
    spelled += c >= '0' && c <= 'z' ? static_cast<char>(c - 0x20) : c;
  }
  return spelled + '\x03';
}

bool has_letters(const std::string& word) {
  return !std::ranges::all_of(word, is_punctuation);
}

std::set<std::string> spellings_of(const std::string& word) {
  if (!has_letters(word)) {
    return {word};
  }
  const auto stem = word.find('.') == std::string::npos ? std::string_view() : name_stem(word);
  return {without_punctuation(word), with_spaces(word),
          without_punctuation(stem) + as_whole_word(word.substr(stem.size()))};
}

/// How "Rock 'n' Roll" and "Rock'n'Roll" spell the "and" of a query.
std::set<std::string> contractions_of_and(const std::vector<std::string>& words) {
  std::set<std::string> contractions;
  for (std::size_t i = 1; i + 1 < words.size(); ++i) {
    if (words[i] == "and" || words[i] == "&") {
      contractions.insert({" n ", without_punctuation(words[i - 1] + 'n' + words[i + 1])});
    }
  }
  return contractions;
}

/// Two letters with a space between them are a pair too.
PairFilter filter_of(std::string_view text, PairFilter filter = {}) {
  const auto add = [&filter](char first, char second) {
    const auto pair = static_cast<std::uint8_t>(first) * 256U + static_cast<std::uint8_t>(second);
    const auto bit = (pair * 0x9E3779B1U) >> 24U;  // Fibonacci hashing.
    filter[bit / 64] |= std::uint64_t{1} << (bit % 64);
  };
  for (std::size_t at = 1; at < text.size(); ++at) {
    add(text[at - 1], text[at]);
    if (at > 1 && text[at - 1] == ' ') {
      add(text[at - 2], text[at]);
    }
  }
  return filter;
}

bool has_pairs(const PairFilter& filter, const PairFilter& needed) {
  return ((needed[0] & ~filter[0]) | (needed[1] & ~filter[1]) | (needed[2] & ~filter[2]) |
          (needed[3] & ~filter[3])) == 0;
}

/// A text that resembles `word` has the pairs of one of these, whichever typo its beginning has.
std::vector<PairFilter> filters_of_typos(std::string_view word) {
  std::string head(word.substr(0, 8));
  if (std::ranges::any_of(head, [](char c) { return static_cast<std::uint8_t>(c) >= 0x80; })) {
    return {PairFilter{}};
  }
  std::vector<PairFilter> filters;
  for (std::size_t at = 0; at < head.size(); ++at) {
    filters.push_back(filter_of(head.substr(0, at), filter_of(head.substr(at + 1))));
    if (at > 0) {
      auto swapped = head;
      std::swap(swapped[at - 1], swapped[at]);
      filters.push_back(filter_of(swapped));
    }
  }
  return filters;
}

}  // namespace

std::pair<std::size_t, std::size_t> SearchText::place(std::string_view field) {
  const auto begin = letters_.size();
  separate_punctuation(fold_letters(field), letters_, punctuation_);
  // A title is usually a part of the file name, and the album artist is usually the artist.
  const std::string_view all = letters_;
  const auto size = all.size() - begin;
  const auto earlier = all.substr(0, begin).find(all.substr(begin));
  if (earlier != std::string_view::npos) {
    letters_.resize(begin);
    return {earlier, size};
  }
  letters_ += '\n';
  return {begin, size};
}

void SearchText::add(std::string_view field) {
  if (!field.empty()) {
    place(field);
  }
}

void SearchText::add_title(std::string_view title) {
  std::tie(title_at_, title_bytes_) = place(title);
}

void SearchText::add_file_name(std::string_view name) {
  const auto folded = fold_letters(name);
  const auto stem = name_stem(folded);
  separate_punctuation(stem, letters_, punctuation_);
  letters_ += as_whole_word(std::string_view(folded).substr(stem.size()));
}

void SearchText::add_year(std::uint32_t year) {
  if (year != 0) {
    letters_ += as_whole_word(std::to_string(year));
  }
}

Result<SearchQuery> SearchQuery::parse(std::string_view query) {
  if (query.size() > limits::query_bytes_max) {
    return Error{ErrorCode::value_invalid, "the query is longer than 1024 bytes"};
  }
  if (!is_utf8(query)) {
    return Error{ErrorCode::value_invalid, "the query is not UTF-8"};
  }
  auto words = words_of(fold_letters(query));
  if (words.empty()) {
    return Error{ErrorCode::value_invalid, "the query has no word"};
  }
  // The dash in "artist - title" is not looked for.
  if (std::ranges::any_of(words, has_letters)) {
    std::erase_if(words, [](const auto& word) { return !has_letters(word); });
  }
  SearchQuery parsed;
  parsed.rank_ =
      SearchRank(words | ranges::views::transform(without_punctuation) | ranges::to<std::vector>());
  for (const auto& word : std::set(words.begin(), words.end())) {
    parsed.canonical_.append(" ").append(word);
    auto& spellings = parsed.words_.emplace_back();
    for (const auto& text : spellings_of(word)) {
      spellings.push_back({filter_of(text), text});
    }
    if (word == "and" || word == "&") {
      for (const auto& text : contractions_of_and(words)) {
        spellings.push_back({filter_of(text), text});
        parsed.canonical_.append("\t").append(text);
      }
    }
  }
  return parsed;
}

bool SearchQuery::matches(const SearchText& text) const {
  const auto joined = text.joined();
  return matches(filter_of(joined), joined.c_str(), "");
}

bool SearchQuery::matches(const PairFilter& filter, const char* text, const char* shared) const {
  const auto occurs = [&](const Spelling& spelling) {
    return has_pairs(filter, spelling.filter) &&
           (std::strstr(shared, spelling.text.c_str()) != nullptr ||
            std::strstr(text, spelling.text.c_str()) != nullptr);
  };
  return std::ranges::all_of(words_,
                             [&](const auto& word) { return std::ranges::any_of(word, occurs); });
}

void SearchIndex::put(Slot slot, const SearchText& text, std::string_view shared) {
  erase(slot);
  records_.resize(std::max(records_.size(), std::size_t{slot} + 1));
  const auto joined = text.joined();
  auto& record = records_[slot];
  record.filter = filter_of(joined, filter_of(shared));
  record.text = std::make_unique<char[]>(joined.size() + 1);
  record.shared = shared_.hold(shared);
  if (text.title_at() + text.title().size() <= UINT16_MAX) {
    record.title_at = static_cast<std::uint16_t>(text.title_at());
    record.title_bytes = static_cast<std::uint16_t>(text.title().size());
  }
  std::ranges::copy(joined, record.text.get());
}

void SearchIndex::erase(Slot slot) {
  if (slot < records_.size()) {
    shared_.release(records_[slot].shared);
    records_[slot] = {};
  }
}

void SearchIndex::narrow(const SearchQuery& query, std::vector<std::uint8_t>& flags) const {
  flags.resize(records_.size());
  TextId held = {};
  const char* shared = shared_[held].c_str();
  auto flag = flags.begin();
  for (const auto& record : records_) {
    const bool is_candidate = *flag != 0 && record.text;
    if (is_candidate && held != record.shared) {
      held = record.shared;
      shared = shared_[held].c_str();
    }
    *flag++ = is_candidate && query.matches(record.filter, record.text.get(), shared) ? 1 : 0;
  }
}

/// Neighbours usually have the same names, which are then judged once.
void SearchIndex::narrow(const SearchRank& words, std::vector<std::uint8_t>& flags) const {
  flags.resize(records_.size());
  const auto longest = std::ranges::max_element(words.words(), {}, &std::string::size);
  const auto typos = filters_of_typos(longest == words.words().end() ? "" : *longest);
  std::optional<TextId> names;
  std::vector<std::string_view> not_in_names;
  auto flag = flags.begin();
  for (const auto& record : records_) {
    const auto may_fit = [&record](const auto& typo) { return has_pairs(record.filter, typo); };
    *flag = *flag != 0 && record.text && std::ranges::count_if(typos, may_fit) != 0 ? 1 : 0;
    if (*flag != 0 && std::exchange(names, record.shared) != record.shared) {
      not_in_names.assign(words.words().begin(), words.words().end());
      std::erase_if(not_in_names,
                    [&](auto word) { return resembles(word, shared_[record.shared]); });
    }
    const auto is_in_title = [&record](std::string_view word) {
      return resembles(word, {record.text.get() + record.title_at, record.title_bytes});
    };
    *flag = *flag != 0 && std::ranges::all_of(not_in_names, is_in_title) ? 1 : 0;
    ++flag;
  }
}

RankedTexts SearchIndex::texts(const Record& record) const {
  return {{record.text.get() + record.title_at, record.title_bytes}, shared_[record.shared]};
}

}  // namespace hearth::home
