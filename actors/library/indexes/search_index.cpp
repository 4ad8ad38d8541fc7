#include "actors/library/indexes/search_index.hpp"

#include "actors/library/names/catalogue_order.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"
#include "messages/home/list_messages.hpp"

#include <range/v3/range/conversion.hpp>
#include <range/v3/view/transform.hpp>

#include <algorithm>
#include <cstring>
#include <functional>
#include <numeric>
#include <optional>
#include <set>
#include <tuple>
#include <unicode/uchar.h>
#include <unicode/utf8.h>
#include <utility>

namespace hearth::home {

namespace {

/// Returns the code point at `at` and moves past it. The result is negative for invalid UTF-8.
UChar32 take_code_point(std::string_view text, std::size_t& at) {
  const auto* bytes = reinterpret_cast<const std::uint8_t*>(text.data());
  UChar32 point = 0;
  U8_NEXT(bytes, at, text.size(), point);
  return point;
}

/// Applies `fold_letters`, and turns the digits of every script into 0 to 9. `fold_letters` itself
/// must not do that, because the ids of films and series are made from its result.
std::string fold_for_search(std::string_view text) {
  auto folded = fold_letters(text);
  std::size_t written = 0;
  for (std::size_t at = 0; at < folded.size();) {
    auto start = at;
    if (const auto point = take_code_point(folded, at); point >= 0x80 && u_isdigit(point) != 0) {
      folded[written++] = static_cast<char>('0' + u_charDigitValue(point));
      continue;
    }
    while (start < at) {
      folded[written++] = folded[start++];
    }
  }
  folded.resize(written);
  return folded;
}

/// `c` is a byte of lower-cased search text. '&' is excluded because it counts as the word "and".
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

/// Turns the punctuation in `word` into spaces and '&' into "and": "jay-z" becomes "jay z".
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

/// Encodes a year or a file extension so that no partial query word matches it: it is put between
/// marker bytes, and shifted to capitals and control characters, which normalised text never has.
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
  std::set spellings{without_punctuation(word), with_spaces(word),
                     without_punctuation(stem) + as_whole_word(word.substr(stem.size()))};
  if (const auto numeral = other_numeral(word); !numeral.empty()) {
    for (const char end : {' ', '\n', '\x02'}) {  // These end a word, a field and a file's stem.
      spellings.insert(' ' + numeral + end);
    }
  }
  return spellings;
}

/// Spellings that let the "and" of a query match "Rock 'n' Roll" and "Rock'n'Roll".
std::set<std::string> contractions_of_and(const std::vector<std::string>& words) {
  std::set<std::string> contractions;
  for (std::size_t i = 1; i + 1 < words.size(); ++i) {
    if (words[i] == "and" || words[i] == "&") {
      contractions.insert({" n ", without_punctuation(words[i - 1] + 'n' + words[i + 1])});
    }
  }
  return contractions;
}

/// Adds the adjacent byte pairs of `text` to a Bloom filter, and the pair around each space.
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

/// One Bloom filter per possible typo in the first eight letters of `word`. A text that contains
/// `word` with one typo has all the bits of at least one of them.
std::vector<PairFilter> filters_of_typos(std::string_view word) {
  constexpr std::size_t letters_max = 8;
  std::vector<std::size_t> starts;  // Byte offsets of the word's first 8 letters, and their end.
  for (std::size_t at = 0; at <= word.size() && starts.size() <= letters_max; ++at) {
    if (at == word.size() || (static_cast<std::uint8_t>(word[at]) & 0xC0U) != 0x80U) {
      starts.push_back(at);
    }
  }
  const auto head = word.substr(0, starts.back());
  std::vector<PairFilter> filters;
  for (std::size_t at = 0; at + 1 < starts.size(); ++at) {
    filters.push_back(
        filter_of(head.substr(0, starts[at]), filter_of(head.substr(starts[at + 1]))));
    if (at > 0) {
      std::string swapped(head);
      std::rotate(swapped.data() + starts[at - 1], swapped.data() + starts[at],
                  swapped.data() + starts[at + 1]);
      filters.push_back(filter_of(swapped));
    }
  }
  return filters;
}

template <class Spellings>
struct SpelledWord {
  const Spellings& spellings;

  [[nodiscard]] bool may_be_in(const PairFilter& filter) const {
    return std::ranges::any_of(spellings,
                               [&](const auto& each) { return has_pairs(filter, each.filter); });
  }
  [[nodiscard]] bool is_in(const char* text, std::string_view /*ranked*/) const {
    return std::ranges::any_of(spellings, [&](const auto& each) {
      return (each.text.size() == 1 ? std::strchr(text, each.text.front())
                                    : std::strstr(text, each.text.c_str())) != nullptr;
    });
  }
};

/// A word of a query that a title or a name must match, with one typo allowed.
struct MistypedWord {
  std::string_view word;
  std::vector<PairFilter> typos = filters_of_typos(word);

  [[nodiscard]] bool may_be_in(const PairFilter& filter) const {
    return std::ranges::any_of(typos, [&](const auto& each) { return has_pairs(filter, each); });
  }
  [[nodiscard]] bool is_in(const char* /*text*/, std::string_view ranked) const {
    return resembles(word, ranked);
  }
};

void clear_all_but(const std::vector<Slot>& slots, std::vector<std::uint8_t>& flags) {
  const auto before = std::exchange(flags, std::vector<std::uint8_t>(flags.size()));
  for (const auto slot : slots) {
    flags[slot] = before[slot];
  }
}

}  // namespace

std::pair<std::size_t, std::size_t> SearchText::place(std::string_view field) {
  const auto begin = letters_.size();
  separate_punctuation(fold_for_search(field), letters_, punctuation_);
  // A repeated field is stored once: the title is often in the file name, and artists repeat.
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
  const auto folded = fold_for_search(name);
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
  auto words = words_of(fold_for_search(query));
  if (words.empty()) {
    return Error{ErrorCode::value_invalid, "the query has no word"};
  }
  // Words of punctuation alone, like the dash in "artist - title", are dropped if others remain.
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
  std::ranges::stable_sort(parsed.words_, std::greater(),
                           [](const auto& word) { return word.front().text.size(); });
  return parsed;
}

bool SearchQuery::matches(const SearchText& text) const {
  return std::ranges::all_of(words_, [joined = text.joined()](const auto& word) {
    return SpelledWord<std::vector<Spelling>>{word}.is_in(joined.c_str(), {});
  });
}

void SearchIndex::put(Slot slot, const SearchText& text, std::span<const std::string_view> names) {
  std::vector<TextId> held;
  for (const auto name : names) {
    const auto id = names_.hold(name);
    if (id == TextId::empty || std::ranges::find(held, id) != held.end()) {
      names_.release(id);
      continue;
    }
    held.push_back(id);
    name_filters_.resize(std::max(name_filters_.size(), static_cast<std::size_t>(id) + 1));
    name_filters_[static_cast<Slot>(id)] = filter_of(name);
  }
  erase(slot);
  records_.resize(std::max(records_.size(), std::size_t{slot} + 1));
  const auto joined = text.joined();
  auto& record = records_[slot];
  record.filter = filter_of(joined);
  record.words = std::make_unique<TextId[]>(held.size() + (joined.size() / sizeof(TextId)) + 1);
  record.name_count = static_cast<std::uint16_t>(held.size());
  std::memcpy(std::ranges::copy(held, record.words.get()).out, joined.data(), joined.size());
  if (text.title_at() + text.title().size() <= UINT16_MAX) {
    record.title_at = static_cast<std::uint16_t>(text.title_at());
    record.title_bytes = static_cast<std::uint16_t>(text.title().size());
  }
}

void SearchIndex::erase(Slot slot) {
  last_.reset();
  if (slot < records_.size()) {
    for (const auto name : records_[slot].names()) {
      names_.release(name);
    }
    records_[slot] = {};
  }
}

SearchIndex::Results& SearchIndex::results_of(const SearchQuery& query) const {
  if (!last_ || last_->canonical != query.canonical() || last_->phrase != query.rank().phrase()) {
    last_ = Results{query.canonical(), query.rank().phrase()};
  }
  return *last_;
}

std::vector<Slot> SearchIndex::slots() const {
  std::vector<Slot> all(records_.size());
  std::iota(all.begin(), all.end(), Slot{0});
  return all;
}

template <class Word>
void SearchIndex::keep_those_with(const Word& word, std::vector<Slot>& slots) const {
  const auto is_in_name = [&](Slot name) {
    return word.may_be_in(name_filters_[name]) &&
           word.is_in(names_[TextId{name}].c_str(), names_[TextId{name}]);
  };
  // With many candidates, test each distinct artist or album name once instead of once per item.
  const bool judges_all = slots.size() * 8 >= name_filters_.size();
  std::vector<std::uint8_t> fits(judges_all ? name_filters_.size() : 0);
  for (Slot name = 1; name < fits.size(); ++name) {
    fits[name] = is_in_name(name) ? 1 : 0;
  }
  const bool some_may_fit = !judges_all || std::ranges::find(fits, 1) != fits.end();
  const auto name_fits = [&](TextId name) {
    return judges_all ? fits[static_cast<Slot>(name)] != 0 : is_in_name(static_cast<Slot>(name));
  };
  const auto has_word = [&](const Record& record) {
    return record.words &&
           ((some_may_fit && std::ranges::any_of(record.names(), name_fits)) ||
            (word.may_be_in(record.filter) && word.is_in(record.text(), record.title())));
  };
  // Records and their names lie all over the heap, and waiting for them would take the longest.
  constexpr std::size_t ahead = 16;
  std::size_t kept = 0;
  for (std::size_t at = 0; at < slots.size(); ++at) {
    if (at + 2 * ahead < slots.size()) {
      __builtin_prefetch(&records_[slots[at + 2 * ahead]].words);
      __builtin_prefetch(some_may_fit ? records_[slots[at + ahead]].words.get() : nullptr);
    }
    if (has_word(records_[slots[at]])) {
      slots[kept++] = slots[at];
    }
  }
  slots.resize(kept);
}

void SearchIndex::narrow(const SearchQuery& query, std::vector<std::uint8_t>& flags) const {
  auto& matches = results_of(query).matches;
  if (!matches) {
    matches = slots();
    for (const auto& word : query.words_) {
      keep_those_with(SpelledWord<std::vector<SearchQuery::Spelling>>{word}, *matches);
    }
  }
  flags.resize(records_.size());
  clear_all_but(*matches, flags);
}

void SearchIndex::narrow_to_similar(const SearchQuery& query,
                                    std::vector<std::uint8_t>& flags) const {
  auto& similar = results_of(query).similar;
  if (!similar) {
    auto words = query.rank().words();
    std::ranges::sort(words, std::greater(), &std::string::size);
    similar = words.empty() ? std::vector<Slot>() : slots();
    for (const auto& word : words) {
      keep_those_with(MistypedWord{word}, *similar);
    }
  }
  flags.resize(records_.size());
  clear_all_but(*similar, flags);
}

/// Finds exact title matches in one cached scan, which is much faster than a lookup per item.
std::vector<Slot> SearchIndex::titled(const SearchQuery& query) const {
  auto& titled = results_of(query).titled;
  if (!titled) {
    titled = slots();
    std::erase_if(*titled, [&](Slot each) {
      return !records_[each].words || records_[each].title() != query.rank().phrase();
    });
  }
  return *titled;
}

/// Skips the shared names (artist, album) that resemble no query word: they cannot raise the rank.
std::uint8_t SearchIndex::rank(const SearchQuery& query, Slot slot) const {
  auto& results = results_of(query);
  results.ranks.resize(records_.size());
  results.name_is_similar.resize(name_filters_.size());
  if (const auto known = results.ranks[slot]) {
    return *known;
  }
  const auto& record = records_[slot];
  std::string names;
  for (const auto name :
       query.rank().is_all_in(record.title()) ? std::span<const TextId>() : record.names()) {
    auto& is_similar = results.name_is_similar[static_cast<Slot>(name)];
    if (!is_similar) {
      is_similar = std::ranges::any_of(query.rank().words(), [&](const std::string& word) {
        return resembles(word, names_[name]);
      });
    }
    if (*is_similar) {
      names.append(names_[name]).push_back('\n');
    }
  }
  return results.ranks[slot].emplace(query.rank().of({record.title(), names}));
}

}  // namespace hearth::home
