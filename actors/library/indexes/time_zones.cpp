#include "actors/library/indexes/time_zones.hpp"

#include "actors/library/entries/tag_values.hpp"

#include <range/v3/view/concat.hpp>

#include <algorithm>
#include <chrono>
#include <compare>
#include <cstdlib>
#include <limits>

namespace hearth::home {

namespace {

constexpr Slot zone_lenders = 0;
constexpr Slot zone_borrowers = 1;
/// The index, in `files_`, of the set of files that have a UTC time within a day of a month
/// boundary. The inferred time zone may move only these files to another month.
constexpr Slot month_borrowers = 2;
constexpr std::int64_t zone_day_s = 86'400;

/// A file that states its time zone, which files without one may adopt.
struct ZoneLender {
  TextId directory = {};  ///< The file's folder, or empty for a search across all folders.
  std::int64_t local_s = 0;
  std::int32_t offset_min = 0;
  friend auto operator<=>(const ZoneLender&, const ZoneLender&) = default;
};

struct NearestZone {
  std::int64_t distance_s = std::numeric_limits<std::int64_t>::max();
  std::int32_t offset_min = 0;
};

NearestZone nearest_zone(const std::vector<ZoneLender>& sorted, TextId directory,
                         const StoredEntry& file) {
  const auto after =
      std::ranges::lower_bound(sorted, ZoneLender{directory, file.taken_at_s, 0}) - sorted.begin();
  NearestZone nearest;
  for (const auto at : {after - 1, after}) {
    if (at < 0 || at >= std::ssize(sorted)) {
      continue;
    }
    const auto& lender = sorted[static_cast<std::size_t>(at)];
    const auto distance_s = std::abs(lender.local_s - file.taken_at_s);
    if (lender.directory == directory && distance_s < nearest.distance_s) {
      nearest = {distance_s, lender.offset_min};
    }
  }
  return nearest;
}

std::chrono::month month_at(std::int64_t unix_s) {
  const std::chrono::sys_seconds time{std::chrono::seconds(unix_s)};
  return std::chrono::year_month_day(std::chrono::floor<std::chrono::days>(time)).month();
}

Slot zone_set_of(const StoredEntry& file) {
  if (file.clock == ClockKind::zoned) {
    return zone_lenders;
  }
  const bool is_at_turn =
      file.clock == ClockKind::utc &&
      month_at(file.taken_at_s - zone_day_s) != month_at(file.taken_at_s + zone_day_s);
  return is_at_turn ? month_borrowers : zone_borrowers;
}

}  // namespace

void TimeZones::touch(const CatalogueStore& store, Slot slot, bool is_present) {
  auto set = no_slot;
  if (is_present && store.at(slot).has_taken_at && store.at(slot).clock != ClockKind::unknown) {
    set = zone_set_of(store.at(slot));
  }
  if (files_.assign(slot, set) != no_slot) {
    borrowed_[slot] = {};
    is_stale_ = true;
  }
  is_stale_ = is_stale_ || set != no_slot;
}

std::vector<Slot> TimeZones::settle(const CatalogueStore& store) {
  std::vector<Slot> changed;
  if (!std::exchange(is_stale_, false) ||
      (files_.members(zone_borrowers).empty() && files_.members(month_borrowers).empty())) {
    return changed;
  }
  std::vector<ZoneLender> by_folder;
  std::vector<ZoneLender> by_time;
  for (const auto slot : files_.members(zone_lenders)) {
    const auto& file = store.at(slot);
    const auto local_s = file.taken_at_s + std::int64_t{60} * file.utc_offset_min;
    by_folder.push_back({file.directory, local_s, file.utc_offset_min});
    by_time.push_back({TextId::empty, local_s, file.utc_offset_min});
  }
  std::ranges::sort(by_folder);
  std::ranges::sort(by_time);
  for (const auto slot :
       ranges::views::concat(files_.members(zone_borrowers), files_.members(month_borrowers))) {
    const auto& file = store.at(slot);
    auto zone = nearest_zone(by_folder, file.directory, file);
    if (zone.distance_s > zone_day_s) {
      zone = nearest_zone(by_time, TextId::empty, file);
    }
    // A zone is shown only if it is within three days. If the home has none, the nearest is used
    // for sorting however far away in time it is.
    const Borrowed borrowed{static_cast<std::int16_t>(zone.offset_min),
                            zone.distance_s <= 3 * zone_day_s};
    const auto before = std::exchange(borrowed_[slot], borrowed);
    if (before != borrowed &&
        (file.clock == ClockKind::local || files_.set_of(slot) == month_borrowers)) {
      changed.push_back(slot);
    }
  }
  return changed;
}

bool TimeZones::may_change_months() const {
  return is_stale_ && !files_.members(month_borrowers).empty();
}

std::optional<std::int32_t> TimeZones::inferred(const CatalogueStore& store, Slot slot) const {
  const auto& file = store.at(slot);
  if (const auto borrowed = borrowed_.get(slot); borrowed.is_near) {
    return borrowed.offset_min;
  }
  // A file without a date is listed by its mtime, which is in UTC.
  const bool is_local = file.has_taken_at && file.clock == ClockKind::local;
  if (home_ && (is_local || !file.has_taken_at || file.clock == ClockKind::utc)) {
    return home_(home::date_of(file), is_local);
  }
  return std::nullopt;
}

std::string TimeZones::month_of(const CatalogueStore& store, Slot slot) const {
  const auto& file = store.at(slot);
  const bool is_in_utc = file.clock == ClockKind::utc || !file.has_taken_at;
  return home::month_of(file, is_in_utc ? inferred(store, slot).value_or(0) : file.utc_offset_min);
}

std::int64_t TimeZones::date_of(const CatalogueStore& store, Slot slot) const {
  const auto& file = store.at(slot);
  if (file.clock != ClockKind::local) {
    return home::date_of(file);
  }
  const auto offset_min = inferred(store, slot).value_or(borrowed_.get(slot).offset_min);
  return home::date_of(file) - std::int64_t{60} * offset_min;
}

void TimeZones::describe(const CatalogueStore& store, Slot slot, Item& item) const {
  const auto offset_min = inferred(store, slot);
  if (!offset_min || !item.taken_at_s) {
    return;
  }
  if (item.details.clock == ClockKind::local) {
    *item.taken_at_s -= std::int64_t{60} * *offset_min;
  }
  item.details.utc_offset_min = *offset_min;
}

}  // namespace hearth::home
