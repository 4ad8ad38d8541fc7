#include "actors/library/personal/smart_lists.hpp"

#include "actors/library/catalogue/item_trace.hpp"
#include "actors/library/music/tag_values.hpp"
#include "actors/library/personal/playlist_lists.hpp"
#include "actors/library/personal/smart_rules.hpp"
#include "actors/library/views/catalogue_order.hpp"
#include "actors/library/views/list_key.hpp"
#include "actors/library/views/text_folding.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <optional>
#include <set>

namespace hearth::home {

namespace {

constexpr std::size_t smart_results_max = 2 * playlists_max;
/// A scan changes a large library faster than a result can be made, so a result serves this long.
constexpr Millis smart_grace{2000};
constexpr Slot smart_small_library = 2000;

/// SmartSong gives the values of one song's fields.
struct SmartSong {
  const LibraryItems& items;
  const PersonalData& personal;
  Slot slot;
  std::uint64_t seed;

  [[nodiscard]] const StoredEntry& entry() const { return items.store().at(slot); }

  [[nodiscard]] PersonalMarks marks_of(const ItemId& id) const {
    const auto found = personal.marks().find(id);
    return found == personal.marks().end() ? PersonalMarks{} : found->second;
  }

  [[nodiscard]] std::string text(const SmartField& field) const {
    const auto& store = items.store();
    switch (field.source) {
      case SmartSource::title: return std::string(entry().title());
      case SmartSource::artist: return store.text(entry().artist);
      case SmartSource::album: return store.text(entry().album);
      case SmartSource::album_artist:
        return std::string(items.index().album_artist_of(store, slot));
      case SmartSource::genre: return store.text(entry().genre);
      case SmartSource::path: return path_in_scope(items.view(), slot);
      case SmartSource::extension: return store.text(entry().extension);
      case SmartSource::codec: return store.text(entry().audio_codec);
      default: return std::string(store.tag(slot, field.tag));
    }
  }

  /// A date that is only a year is stored as the year, and not as a tag.
  [[nodiscard]] std::optional<double> tagged_number(const SmartField& field) const {
    auto value = text(field);
    if (field.type == SmartType::date) {
      return smart_date_ms(value.empty() && field.tag == "date" ? std::to_string(entry().year)
                                                                : value);
    }
    std::uint32_t whole = 0;
    std::from_chars(value.data(), value.data() + value.size(), whole);
    return whole;
  }

  /// Nothing for a date that the song does not have.
  [[nodiscard]] std::optional<double> number(const SmartField& field) const {
    const auto date = [](std::int64_t ms) {
      return ms == 0 ? std::nullopt : std::optional(static_cast<double>(ms));
    };
    const auto& song = entry();
    const auto marks = field.source >= SmartSource::loved ? marks_of(song.id) : PersonalMarks{};
    switch (field.source) {
      case SmartSource::year: return song.year;
      case SmartSource::track: return song.track;
      case SmartSource::disc: return disc_of(items.store(), song);
      case SmartSource::duration: return std::round(static_cast<double>(song.duration_ms) / 1000);
      case SmartSource::size: return static_cast<double>(song.size);
      case SmartSource::bitrate: return song.bitrate_kbps;
      case SmartSource::bit_depth: return song.bit_depth;
      case SmartSource::sample_rate: return song.sample_rate_hz;
      case SmartSource::channels: return song.channels;
      case SmartSource::compilation: return song.is_compilation ? 1 : 0;
      case SmartSource::has_cover:
        return has_cover(items.store(), items.view().scope(), song) ? 1 : 0;
      case SmartSource::added: return date(song.added_at_ms);
      case SmartSource::modified: return date(song.mtime_ns / 1'000'000);
      case SmartSource::random:
        return static_cast<double>(((id_hash(song.id.view()) ^ seed) * 0x9E3779B97F4A7C15U) >> 16U);
      case SmartSource::loved: return marks.favourite_at_ms != 0 ? 1 : 0;
      case SmartSource::loved_at: return date(marks.favourite_at_ms);
      case SmartSource::played_at: return date(marks.played_at_ms);
      case SmartSource::play_count: return marks.play_count;
      case SmartSource::rating: return marks.is_rated ? marks.rating : song.rating;
      case SmartSource::album_rating: return marks_of(items.index().album_of(slot)).rating;
      default: return tagged_number(field);
    }
  }

  [[nodiscard]] std::string key(const SmartOrder& order) const {
    constexpr std::size_t sorted_bytes_max = 128;
    if (order.field.type != SmartType::text) {
      ListKey key;
      key.time(static_cast<std::int64_t>(number(order.field).value_or(0)));
      return (order.is_descending ? key.descending() : key).then("");
    }
    auto bytes = natural_key(fold_letters(text(order.field)), sorted_bytes_max) + '\0';
    if (order.is_descending) {
      std::ranges::transform(bytes, bytes.begin(), [](char c) { return static_cast<char>(~c); });
    }
    return bytes;
  }
};

/// A tag with several values passes if it does as a whole, or if one of its values does.
bool passes_text_rule(const SmartRule& rule, std::string_view tag) {
  const auto passes = [&rule](std::string_view value) {
    const auto folded = fold_letters(value);
    switch (rule.test) {
      case SmartTest::contains: return folded.find(rule.text) != std::string::npos;
      case SmartTest::starts_with: return folded.starts_with(rule.text);
      case SmartTest::ends_with: return folded.ends_with(rule.text);
      case SmartTest::is_present: return !folded.empty();
      default: return folded == rule.text;
    }
  };
  if (passes(tag)) {
    return true;
  }
  switch (rule.field.source) {
    case SmartSource::artist:
    case SmartSource::album_artist: return std::ranges::any_of(artists_in(tag), passes);
    case SmartSource::genre: return std::ranges::any_of(genres_in(tag), passes);
    case SmartSource::tag: return std::ranges::any_of(split_tag(tag, {";"}), passes);
    default: return false;
  }
}

}  // namespace

/// Evaluation is one pass through the library. It keeps ids, so the library may change meanwhile.
class SmartLists::Evaluation {
 public:
  Evaluation(const LibraryItems& items, const SmartQuery& query)
      : text_(query.rules),
        library_revision_(items.index().revision()),
        personal_revision_(query.personal.taste_revision()),
        began_at_(items.view().now()),
        seed_(id_hash(query.id.view()) ^ stable_hash(std::to_string(day_of(began_at_)))) {
    if (auto parsed = parse_smart_rules(text_)) {
      rules_ = std::move(parsed.value());
    } else {
      rules_.root.test = SmartTest::any;  // A later release stored them. Nothing matches.
    }
  }

  [[nodiscard]] bool is_done() const { return done_at_.has_value(); }
  [[nodiscard]] const std::vector<ItemId>& songs() const { return songs_; }

  [[nodiscard]] bool is_current(const LibraryItems& items, const SmartQuery& query) const {
    const auto now = items.view().now();
    const bool is_in_grace =
        next_ > smart_small_library && (!done_at_ || now < *done_at_ + smart_grace);
    return text_ == query.rules &&
           (!rules_.is_personal || personal_revision_ == query.personal.taste_revision()) &&
           (!rules_.is_timed || std::chrono::floor<std::chrono::hours>(now) ==
                                    std::chrono::floor<std::chrono::hours>(began_at_)) &&
           (library_revision_ == items.index().revision() || is_in_grace);
  }

  void advance(const LibraryItems& items, const PersonalData& personal, WorkBudget& budget) {
    const auto& store = items.store();
    const auto source = items.index().entries(
        store, [&store](Slot slot) { return store.at(slot).kind == ItemKind::audio; });
    for (; next_ < store.slot_count() && budget.has_room(); ++next_) {
      budget.spend(1 + rules_.conditions / 2);
      const Ref ref(Ref::Table::entries, next_);
      if (const SmartSong song{items, personal, next_, seed_};
          source.contains(ref) && passes(rules_.root, song)) {
        budget.spend(1 + 2 * rules_.sort.size());
        offer(song, source);
      }
    }
    if (next_ >= store.slot_count()) {
      budget.spend(first_.size());
      finish();
      done_at_ = items.view().now();
    }
  }

 private:
  static std::int64_t day_of(WallTime time) {
    return std::chrono::floor<std::chrono::days>(time).time_since_epoch().count();
  }

  bool passes(const SmartRule& rule, const SmartSong& song) {
    return holds(rule, song) != rule.is_negated;
  }

  bool holds(const SmartRule& rule, const SmartSong& song) {
    const auto part_passes = [&](const SmartRule& part) { return passes(part, song); };
    if (rule.test == SmartTest::all || rule.test == SmartTest::any) {
      return rule.test == SmartTest::all ? std::ranges::all_of(rule.parts, part_passes)
                                         : std::ranges::any_of(rule.parts, part_passes);
    }
    if (rule.test == SmartTest::in_playlist) {
      const auto [members, is_new] = members_.try_emplace(&rule);
      if (is_new) {
        members->second = entries_of_playlist_named(song.items, song.personal, rule.text);
      }
      return members->second.contains(song.entry().id);
    }
    if (rule.field.type == SmartType::text) {
      // Folding is the main cost, and neighbouring files mostly share their tags.
      auto text = song.text(rule.field);
      const auto [last, is_new] = last_texts_.try_emplace(&rule);
      if (is_new || last->second.first != text) {
        last->second.second = passes_text_rule(rule, text);
        last->second.first = std::move(text);
      }
      return last->second.second;
    }
    const auto value = song.number(rule.field);
    if (!value || rule.test == SmartTest::is_present) {
      return value.value_or(0) != 0;
    }
    return rule.test == SmartTest::in_last
               ? *value >= static_cast<double>(began_at_.time_since_epoch().count()) - rule.low
               : *value >= rule.low && *value <= rule.high;
  }

  [[nodiscard]] std::size_t limit() const {
    return rules_.limit == 0 ? playlist_items_max : rules_.limit;
  }

  /// Keeps the first songs in a heap whose top is the last of them. Paths break ties.
  void offer(const SmartSong& song, const ListSource& source) {
    ++matches_;
    std::string key;
    for (const auto& order : rules_.sort) {
      key += song.key(order);
    }
    const auto kept_max = rules_.offset + limit();
    if (first_.size() == kept_max && key > first_.front().first) {
      return;
    }
    first_.emplace_back(key + source.key({Ref::Table::entries, song.slot}), song.entry().id);
    std::ranges::push_heap(first_);
    if (first_.size() > kept_max) {
      std::ranges::pop_heap(first_);
      first_.pop_back();
    }
  }

  void finish() {
    std::ranges::sort(first_);
    const auto share = rules_.limit_percent == 0 || rules_.limit != 0
                           ? limit()
                           : std::max<std::size_t>(matches_ * rules_.limit_percent / 100, 1);
    for (std::size_t at = rules_.offset; at < first_.size() && songs_.size() < share; ++at) {
      songs_.push_back(first_[at].second);
    }
    first_ = decltype(first_)();
    members_.clear();
  }

  std::string text_;
  SmartRules rules_;
  std::uint64_t library_revision_;
  std::uint64_t personal_revision_;
  WallTime began_at_;
  std::uint64_t seed_;  ///< A random order lasts for a day, so that pages and syncs agree.
  Slot next_ = 0;
  std::size_t matches_ = 0;
  std::optional<WallTime> done_at_;
  std::vector<std::pair<std::string, ItemId>> first_;
  std::map<const SmartRule*, std::pair<std::string, bool>> last_texts_;
  std::map<const SmartRule*, std::set<ItemId>> members_;
  std::vector<ItemId> songs_;
};

SmartLists& SmartLists::of(const LibraryItems& items) {
  auto& lists = items.index().lists().smart;
  if (!lists) {
    lists = std::make_shared<SmartLists>();
  }
  return *lists;
}

SmartLists::Evaluation& SmartLists::current(const LibraryItems& items, const SmartQuery& query) {
  if (evaluations_.size() > smart_results_max) {
    evaluations_.clear();  // Most are those of deleted playlists.
  }
  auto& evaluation = evaluations_[{query.id, query.reader}];
  if (!evaluation || !evaluation->is_current(items, query)) {
    evaluation = std::make_shared<Evaluation>(items, query);
  }
  return *evaluation;
}

bool SmartLists::advance(const LibraryItems& items, const SmartQuery& query, WorkBudget& budget) {
  auto& evaluation = current(items, query);
  if (!evaluation.is_done() && budget.has_room()) {
    evaluation.advance(items, query.personal, budget);
  }
  return evaluation.is_done();
}

const std::vector<ItemId>& SmartLists::songs(const LibraryItems& items, const SmartQuery& query) {
  auto& evaluation = current(items, query);
  if (auto budget = WorkBudget::unlimited(); !evaluation.is_done()) {
    evaluation.advance(items, query.personal, budget);
  }
  return evaluation.songs();
}

}  // namespace hearth::home
