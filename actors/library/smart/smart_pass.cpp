#include "actors/library/smart/smart_pass.hpp"

#include "actors/library/entries/item_trace.hpp"
#include "actors/library/indexes/indexed_view.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <limits>
#include <utility>

namespace hearth::home {

namespace {

/// A result keeps this many matches beyond the end of the playlist. They replace the songs that
/// `amend` takes out, and the whole library is read again only when they are used up.
constexpr std::size_t smart_spare_songs = 64;

ListSource all_songs(const IndexedView& items) {
  const auto& store = items.store();
  return items.index().entries(
      store, [&store](Slot slot) { return store.at(slot).kind == ItemKind::audio; });
}

/// SQL's LIKE: "%" stands for any text, and "_" for one character.
bool is_like_pattern(std::string_view text, std::string_view pattern) {
  std::size_t at = 0;
  std::size_t next = 0;
  std::optional<std::pair<std::size_t, std::size_t>> retry;  // Where to resume after the last "%".
  while (at < text.size()) {
    const char wanted = next < pattern.size() ? pattern[next++] : '\0';
    if (wanted == '%') {
      retry.emplace(at, next);
    } else if (wanted == '_' || wanted == text[at]) {
      ++at;
      while (wanted == '_' && at < text.size() && is_utf8_tail(text[at])) {
        ++at;
      }
    } else if (retry) {
      at = ++retry->first;
      next = retry->second;
    } else {
      return false;
    }
  }
  return pattern.find_first_not_of('%', next) == std::string_view::npos;
}

bool fits_text_rule(const SmartRule& rule, std::string_view value) {
  switch (rule.test) {
    case SmartTest::contains: return value.find(rule.text) != std::string_view::npos;
    case SmartTest::starts_with: return value.starts_with(rule.text);
    case SmartTest::ends_with: return value.ends_with(rule.text);
    case SmartTest::like: return is_like_pattern(value, rule.text);
    case SmartTest::is_present:
      return !value.empty() && value != "[unknown album]" && value != "[unknown artist]";
    default: return value == rule.text;
  }
}

std::uint64_t seed_of_day(WallTime time) {
  return stable_hash(
      std::to_string(std::chrono::floor<std::chrono::days>(time).time_since_epoch().count()));
}

}  // namespace

SmartPass::SmartPass(const SmartRules& rules, const ItemId& playlist, WallTime now, Slot slot_count,
                     IsNamed is_named)
    : rules_(rules),
      is_named_(std::move(is_named)),
      now_ms_(static_cast<double>(now.time_since_epoch().count())),
      seed_(id_hash(playlist.view()) ^ seed_of_day(now)),
      kept_max_(rules.offset + smart_spare_songs +
                (share_of(0) == SIZE_MAX ? playlist_items_max : share_of(slot_count))),
      folded_(rules.fields.size()) {}

std::optional<SmartResult> SmartPass::advance(const IndexedView& items, WorkBudget& budget) {
  const auto& store = items.store();
  const auto source = all_songs(items);
  result_.members.resize(store.slot_count());
  result_.unasked_books.resize(store.slot_count());
  for (; !has_read_all_ && next_ < store.slot_count() && budget.has_room(); ++next_) {
    budget.spend(1 + rules_.fields.size() + rules_.conditions / 16);
    if (const SmartSong song{items, next_, rules_.defaults, seed_, groups_};
        admits(song, source, result_)) {
      budget.spend(1 + 2 * rules_.sort.size());
      offer(song, source);
    }
  }
  has_read_all_ = has_read_all_ || next_ >= store.slot_count();
  for (; has_read_all_ && !first_.empty() && budget.has_room(); budget.spend(2)) {
    take_last();
  }
  if (!has_read_all_ || !first_.empty()) {
    return std::nullopt;
  }
  std::ranges::reverse(result_.songs);
  std::ranges::reverse(result_.spare);
  result_.has_more = matches_ > kept_max_;
  return std::move(result_);
}

bool SmartPass::can_amend(const SmartRules& rules) {
  return rules.is_personal && !rules.reads_groups && rules.references.empty() &&
         rules.offset == 0 && rules.limit_percent == 0 && rules.limit <= playlist_items_max;
}

std::optional<SmartResult> SmartPass::amend(const IndexedView& items, SmartResult result,
                                            const std::set<ItemId>& touched, WorkBudget& budget) {
  const auto& store = items.store();
  const auto source = all_songs(items);
  const auto song_at = [&](Slot slot) {
    return SmartSong{items, slot, rules_.defaults, seed_, groups_};
  };
  const auto key_of = [&](const ItemId& id) {
    const auto slot = store.find(id);
    return leading_key(song_at(slot)) + source.key({Ref::Table::entries, slot});
  };
  // Take the touched songs out, and insert those that still match at their new places.
  auto& songs = result.songs;
  songs.insert(songs.end(), result.spare.begin(), result.spare.end());
  std::erase_if(songs, [&touched](const ItemId& id) { return touched.contains(id); });
  constexpr std::size_t insertion_units = 32;
  budget.spend(songs.size() / 64 + touched.size() * insertion_units);
  for (const auto& id : touched) {
    if (const auto slot = store.find(id);
        slot != no_slot && admits(song_at(slot), source, result)) {
      const auto place = std::ranges::lower_bound(songs, key_of(id), {}, key_of);
      // If the song sorts after all kept songs, a match that was not kept may come before it. Its
      // place is then unknown, so it is not kept either.
      if (place != songs.end() || !result.has_more) {
        songs.insert(place, id);
      }
    }
  }
  const auto listed = kept_max_ - smart_spare_songs;
  if (songs.size() < listed && result.has_more) {
    return std::nullopt;
  }
  // With a limit, only the first `listed` songs are members, and the spare songs are not.
  for (std::size_t place = 0; rules_.limit != 0 && place < songs.size(); ++place) {
    result.members[store.find(songs[place])] = place < listed;
  }
  result.has_more = result.has_more || songs.size() > kept_max_;
  songs.resize(std::min(songs.size(), kept_max_));
  const auto end = songs.begin() + static_cast<std::ptrdiff_t>(std::min(songs.size(), listed));
  result.spare.assign(end, songs.end());
  songs = std::vector(songs.begin(), end);  // Unlike `resize`, this frees the unused capacity.
  return result;
}

bool SmartPass::admits(const SmartSong& song, const ListSource& source, SmartResult& result) {
  const bool is_match =
      source.contains({Ref::Table::entries, song.slot}) && passes(rules_.root, song);
  const bool is_asked = is_match && (!song.items.store().at(song.slot).is_audiobook ||
                                     asks_for_book(rules_.root, song));
  // If the playlist has a size limit, membership is decided after sorting.
  const bool is_unlimited = share_of(0) == SIZE_MAX;
  result.members[song.slot] = is_unlimited && is_asked;
  result.unasked_books[song.slot] = is_unlimited && is_match && !is_asked;
  return is_asked;
}

bool SmartPass::passes(const SmartRule& rule, const SmartSong& song) {
  const auto part_passes = [&](const SmartRule& part) { return passes(part, song); };
  switch (rule.test) {
    case SmartTest::all: return std::ranges::all_of(rule.parts, part_passes);
    case SmartTest::any: return std::ranges::any_of(rule.parts, part_passes);
    case SmartTest::in_playlist: return is_named_(rule.index, song.slot, true) != rule.is_negated;
    case SmartTest::between:
    case SmartTest::in_last: return passes_number(rule, song);
    default: break;
  }
  if (rule.test == SmartTest::is_present && rules_.fields[rule.index].type != SmartType::text) {
    return passes_number(rule, song);
  }
  // A tag with several values passes if it does as a whole, or if one of its values does.
  const auto fits = [&rule](const std::string& value) { return fits_text_rule(rule, value); };
  return std::ranges::any_of(folded(rule.index, song), fits) != rule.is_negated;
}

/// Whether an audiobook passes `rule` by a condition that singles it out, such as its author, genre
/// or folder. Conditions such as "never played" or "not jazz" are meant for songs.
bool SmartPass::asks_for_book(const SmartRule& rule, const SmartSong& book) {
  constexpr double song_seconds_max = 30 * 60;
  if (!passes(rule, book)) {
    return false;
  }
  if (rule.test == SmartTest::all || rule.test == SmartTest::any) {
    return std::ranges::any_of(rule.parts,
                               [&](const SmartRule& part) { return asks_for_book(part, book); });
  }
  if (rule.test == SmartTest::in_playlist) {
    return !rule.is_negated && is_named_(rule.index, book.slot, false);
  }
  const auto& field = rules_.fields[rule.index];
  if (field.source == SmartSource::audiobook || rule.is_negated) {
    return field.source == SmartSource::audiobook;
  }
  switch (field.source) {
    case SmartSource::extension:
    case SmartSource::codec: return rule.text == "m4b";
    case SmartSource::media_folder: return book.items.view().media_folders().size() > 1;
    case SmartSource::duration:
      return field.subject == SmartSubject::song && rule.low >= song_seconds_max;
    default:
      return field.type == SmartType::text && rule.test != SmartTest::is_present &&
             !rule.text.empty();
  }
}

bool SmartPass::passes_number(const SmartRule& rule, const SmartSong& song) const {
  const auto& field = rules_.fields[rule.index];
  const bool is_navidromes = rules_.defaults == SmartDefaults::navidrome;
  auto value = song.number(field);
  if (rule.test == SmartTest::is_present) {
    return (value && (*value != 0 || field.tag.starts_with("replaygain"))) != rule.is_negated;
  }
  if (rule.test == SmartTest::in_last) {
    const auto start = now_ms_ - rule.low;
    // For an "in the last N days" rule, Navidrome accepts any time on the period's first day, but
    // not a tag that has that date without a time.
    const SmartDate first{std::floor(start / smart_day_ms) * smart_day_ms,
                          SmartDate::Precision::time};
    return (value && *value >= (is_navidromes ? first.rank() : start)) != rule.is_negated;
  }
  // In Navidrome, an absent date tag is before all dates, and other absent values fail each test.
  if (!value && is_navidromes && field.source == SmartSource::tag &&
      field.type == SmartType::date) {
    value = std::numeric_limits<double>::lowest();
  }
  if (!value) {
    return rule.is_negated && !is_navidromes;
  }
  return (*value >= rule.low && *value <= rule.high) != rule.is_negated;
}

/// Returns the song's values of a text field, without case and accents. They are folded again only
/// if the field differs from that of the previous song.
const std::vector<std::string>& SmartPass::folded(std::size_t field, const SmartSong& song) {
  auto& last = folded_[field];
  if (std::exchange(last.slot, song.slot) == song.slot) {
    return last.values;
  }
  auto text = song.text(rules_.fields[field]);
  if (const auto names = song.names(rules_.fields[field]);
      last.values.empty() || last.text != text || last.names != names) {
    last.text = std::move(text);
    last.names = names;
    last.values.assign(1, fold_letters(last.text));
    for (const auto value : smart_values_in(rules_.fields[field], last.text, names)) {
      if (value != last.text) {
        last.values.push_back(fold_letters(value));
      }
    }
  }
  return last.values;
}

/// Returns the start of the song's sort key, which the rules define. The key of its path follows.
std::string SmartPass::leading_key(const SmartSong& song) const {
  std::string key;
  for (const auto& [field, is_descending] : rules_.sort) {
    auto bytes = song.key(field);
    if (is_descending) {
      std::ranges::transform(bytes, bytes.begin(), [](char c) { return static_cast<char>(~c); });
    }
    key += bytes;
  }
  return key;
}

/// Adds a matching song to the heap `first_`, which keeps the lowest sort keys. Paths break ties.
void SmartPass::offer(const SmartSong& song, const ListSource& source) {
  ++matches_;
  const auto key = leading_key(song);
  if (first_.size() == kept_max_ && key > first_.front().key) {
    return;
  }
  first_.push_back({key + source.key({Ref::Table::entries, song.slot}),
                    song.items.store().at(song.slot).id, song.slot});
  std::ranges::push_heap(first_, {}, &Candidate::key);
  if (first_.size() > kept_max_) {
    std::ranges::pop_heap(first_, {}, &Candidate::key);
    first_.pop_back();
  }
}

/// Returns how many of `matches` songs the playlist may hold, or `SIZE_MAX` if it has no limit.
std::size_t SmartPass::share_of(std::size_t matches) const {
  if (rules_.limit != 0) {
    return rules_.limit;
  }
  return rules_.limit_percent == 0 ? SIZE_MAX
                                   : std::max<std::size_t>(matches * rules_.limit_percent / 100, 1);
}

/// Moves the song that sorts last from the heap to the result. The rest of the heap sorts before
/// that song, so the size of the rest is its position among all matches.
void SmartPass::take_last() {
  std::ranges::pop_heap(first_, {}, &Candidate::key);
  const auto place = first_.size() - 1;
  const bool is_member = place >= rules_.offset && place - rules_.offset < share_of(matches_);
  result_.members[first_.back().slot] = is_member;
  if (is_member && place - rules_.offset < playlist_items_max) {
    result_.songs.push_back(first_.back().id);
  } else if (can_amend(rules_)) {
    result_.spare.push_back(first_.back().id);
  }
  first_.pop_back();
}

}  // namespace hearth::home
